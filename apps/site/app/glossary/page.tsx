import { definitionAnchor } from "@lightcone/components";
import { notFound } from "next/navigation";
import { address } from "../../src/address.ts";
import { course } from "../../src/content.ts";
import { Frame } from "../../src/frame.tsx";
import { otherPages, termPath } from "../../src/pages.ts";
import { inLanguage } from "../../src/language.ts";

export const metadata = otherPages["/glossary/"];

/** All terms with their definitions. Links from earlier releases lead to the anchors of the terms in this page. */
export default async function Glossary() {
  const { data } = await course();
  if (data.definitions.size === 0) notFound();
  return (
    <Frame path="/glossary/" title="Glossary">
      <div className="plain glossary">
        <h1>Glossary</h1>
        <p>Each term has a page of its own, with its source and the lessons that use it.</p>
        <dl>
          {[...data.definitions.values()].map(({ id, term, definition, language }) => (
            <div key={id} {...inLanguage(language)} id={definitionAnchor(id)}>
              <dt>
                <a href={address(termPath(id))}>{term}</a>
              </dt>{" "}
              <dd>{definition}</dd>
            </div>
          ))}
        </dl>
      </div>
    </Frame>
  );
}
