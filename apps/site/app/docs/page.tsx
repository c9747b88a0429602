import { address } from "../../src/address.ts";
import { summaryOf, titleOf } from "../../src/docs/entry-point.ts";
import type { EntryPoint } from "@lightcone/site-builder/reference";
import { guideGroups } from "../../src/docs/groups.ts";
import { docs, docsPath, firstGuide } from "../../src/docs/sources.ts";
import { Frame } from "../../src/frame.tsx";
import "../../styles/docs.css";

export const metadata = {
  title: "Docs",
  description:
    "Guides, and a reference of the modules that cells import, with examples that run in the page.",
};

/** The first guide, all guides by audience, and the entry points. */
export default async function Docs() {
  const { guides, entryPoints } = await docs();
  const first = guides.find(({ slug }) => slug === firstGuide);
  const isProtocol = ({ slug }: EntryPoint) => slug.startsWith("protocols/");
  const rowOf = (own: EntryPoint) => ({ slug: own.slug, title: titleOf(own), summary: own.comment });
  const protocols = entryPoints.filter(isProtocol).map(rowOf);
  const named = (slug: string) => guides.filter((guide) => guide.slug === slug && guide !== first);
  const groups = guideGroups
    .map((group) => ({ ...group, rows: group.slugs.flatMap(named) }))
    .filter(({ rows }) => rows.length > 0);
  return (
    <Frame path="/docs/" title="Docs">
      <div className="plain wide docs">
        <h1>Docs</h1>
        {first && (
          <section className="docs-first">
            <h2>
              <a href={address(docsPath(first.slug))}>{first.title}</a>
            </h2>
            <p>{summaryOf(first.summary)} You can run and edit every example.</p>
          </section>
        )}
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
          {groups.map(({ id, formerId, title, rows }) => (
            <section key={id} id={formerId}>
              <h2 id={id}>{title}</h2>
              <Pages rows={rows} />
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
      </div>
    </Frame>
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
          <dd>{summaryOf(summary)}</dd>
        </div>
      ))}
    </dl>
  );
}
