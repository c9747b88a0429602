import { wholeManualId } from "@lightcone/mdx/manual";
import { address } from "../../src/address.ts";
import { summaryOf, titleOf } from "../../src/docs/entry-point.ts";
import type { EntryPoint } from "@lightcone/site-builder/reference";
import { inGroups, waysIn } from "../../src/docs/groups.ts";
import { docs, docsPath } from "../../src/docs/sources.ts";
import { Frame } from "../../src/frame.tsx";
import { inRepository } from "../../src/this-repository.ts";
import "../../styles/docs.css";

export const metadata = {
  title: "Docs",
  description:
    "Guides, and a reference of the modules that cells import, with examples that run in the page.",
};

/** The ways in, all guides by audience, and the entry points. */
export default async function Docs() {
  const { guides, entryPoints, isWhole } = await docs();
  const isProtocol = ({ slug }: EntryPoint) => slug.startsWith("protocols/");
  const rowOf = (own: EntryPoint) => ({
    slug: own.slug,
    title: titleOf(own),
    summary: summaryOf(own.comment),
  });
  const protocols = entryPoints.filter(isProtocol).map(rowOf);
  return (
    <Frame path="/docs/" title="Docs">
      <div className="plain wide docs">
        <h1>Docs</h1>
        <div className="docs-ways">
          {waysIn.map(({ reader, slug }) => {
            const lesson = guides.find((guide) => guide.slug === slug)?.lesson;
            return (
              lesson && (
                <section key={slug}>
                  <p className="reader">{reader}</p>
                  <h2>
                    <a href={address(docsPath(slug))}>{lesson.title}</a>
                  </h2>
                  <p>{lesson.summary}</p>
                </section>
              )
            );
          })}
        </div>
        <p>
          The <a href="#api">API reference</a> describes the modules that cells import
          {protocols.length > 0 && (
            <>
              , including <a href="#protocols">the protocols</a>
            </>
          )}
          . The <a href="#guides">guides</a> explain how the parts work together. To find a name, use the
          search. To test a system of your own, <a href={address("/check/")}>check a history</a> of its
          operations.
        </p>
        <div id="guides">
          {inGroups(guides).map(({ id, formerIds, title, guides: own }) => (
            <section key={id}>
              {formerIds?.map((former) => (
                <span key={former} id={former} />
              ))}
              <h2 id={id}>{title}</h2>
              <Pages
                rows={own.map(({ slug, lesson }) => ({ slug, title: lesson.title, summary: lesson.summary }))}
              />
            </section>
          ))}
        </div>
        <h2 id="api">API reference</h2>
        <Pages rows={entryPoints.filter((own) => !isProtocol(own)).map(rowOf)} />
        {protocols.length > 0 && (
          <>
            <h2 id="protocols">API reference of the protocols</h2>
            <Pages rows={protocols} />
          </>
        )}
        {!isWhole && <WholeManual />}
      </div>
    </Frame>
  );
}

/** Links to the pages that this site leaves out lead here. */
function WholeManual() {
  const online = inRepository("docs/overview.md");
  return (
    <section id={wholeManualId} className="docs-rest">
      <h2>Pages that are not on this site</h2>
      <p>
        This site has only the part of Lightcone’s manual that its course needs. The other pages are about
        teaching, writing lessons, testing real systems, and more protocols.
      </p>
      <p>
        The whole manual comes with Lightcone. In a course of your own, run{" "}
        <code>npx --no lightcone dev</code> and choose <b>Docs</b>, or read the files in{" "}
        <code>node_modules/lightcone/docs</code>.
      </p>
      {online !== null && (
        <p>
          <a href={online}>Read the whole manual online</a>.
        </p>
      )}
    </section>
  );
}

function Pages({ rows }: { rows: readonly { slug: string; title: string; summary: string }[] }) {
  return (
    <dl className="docs-pages">
      {rows.map(({ slug, title, summary }) => (
        <div key={slug}>
          <dt>
            <a href={address(docsPath(slug))}>{title}</a>
          </dt>{" "}
          <dd>{summary}</dd>
        </div>
      ))}
    </dl>
  );
}
