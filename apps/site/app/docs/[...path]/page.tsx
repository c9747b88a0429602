import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { address } from "../../../src/address.ts";
import { DocsText } from "../../../src/docs/docs-text.tsx";
import { pageOf, summaryOf, titleOf } from "../../../src/docs/entry-point.ts";
import { guideTargets, movedGuide } from "../../../src/docs/moved.ts";
import { OnThisPage } from "../../../src/docs/on-this-page.tsx";
import { type Docs, docs, docsPath } from "../../../src/docs/sources.ts";
import { Frame } from "../../../src/frame.tsx";
import { FollowAnchor, movedMetadata, MovedPage } from "../../../src/moved-page.tsx";
import "../../../styles/docs.css";

type Props = { params: Promise<{ path: string[] }> };

const slugOf = async ({ params }: Props) => (await params).path.join("/");

/** The guide or the entry point at an address. */
function find({ guides, entryPoints }: Docs, slug: string) {
  const guide = guides.find((each) => each.slug === slug);
  if (guide) return { ...guide, isGuide: true, text: () => guide };
  const own = entryPoints.find((each) => each.slug === slug) ?? notFound();
  const text = () => pageOf(own, entryPoints);
  return { title: titleOf(own), summary: summaryOf(own.comment), isGuide: false, text };
}

export async function generateMetadata(props: Props): Promise<Metadata> {
  const [all, slug] = await Promise.all([docs(), slugOf(props)]);
  const moved = movedGuide(all.guides, slug);
  if (moved !== null) return movedMetadata(moved);
  const { title, summary } = find(all, slug);
  return { title, description: summary };
}

export default async function DocsPage(props: Props) {
  const [all, slug] = await Promise.all([docs(), slugOf(props)]);
  const moved = movedGuide(all.guides, slug);
  if (moved !== null) return <MovedPage kind="guide" {...moved} />;
  const { title, isGuide, text } = find(all, slug);
  const targets = guideTargets(all.guides, slug);
  const { headings, blocks } = text();
  return (
    <Frame path={docsPath(slug)} title={title} hasContents>
      {targets.length > 0 && <FollowAnchor targets={targets} otherwise={null} />}
      <article className={`lesson docs ${isGuide ? "guide" : "api"}`}>
        <header className="lesson-head">
          <p className="part">
            <a href={address("/docs/")}>Docs</a> · {isGuide ? "Guide" : "API reference"}
          </p>
          <h1>{title}</h1>
        </header>
        <OnThisPage headings={headings} />
        <DocsText slug={slug} blocks={blocks} isGuide={isGuide} />
      </article>
    </Frame>
  );
}
