import { titleAnchor } from "@lightcone/mdx/manual";
import "katex/dist/katex.min.css";
import type { Metadata } from "next";
import { notFound } from "next/navigation";
import { address } from "../../../src/address.ts";
import { ContentsButton } from "../../../src/contents/contents-menu.tsx";
import { DocsContents } from "../../../src/docs/docs-contents.tsx";
import { pageOf, summaryOf, titleOf } from "../../../src/docs/entry-point.ts";
import { inGroups } from "../../../src/docs/groups.ts";
import { GuideText } from "../../../src/docs/guide-text.tsx";
import { guideTargets, movedGuide } from "../../../src/docs/moved.ts";
import { ReferenceText } from "../../../src/docs/reference-text.tsx";
import { type Docs, docs, docsPath } from "../../../src/docs/sources.ts";
import { Frame } from "../../../src/frame.tsx";
import { FollowAnchor, movedMetadata, MovedPage } from "../../../src/moved-page.tsx";
import "../../../styles/docs.css";
import { ErrorBoundary } from "@lightcone/components/error-boundary";

type Props = { params: Promise<{ path: string[] }> };

const slugOf = async ({ params }: Props) => (await params).path.join("/");

/** The guide or the entry point at an address. */
function find({ guides, entryPoints }: Docs, slug: string) {
  const guide = guides.find((each) => each.slug === slug);
  if (guide) {
    const { title, summary, headings } = guide.lesson;
    return {
      title,
      summary,
      guide,
      content: () => ({ headings, text: <GuideText guide={guide} all={guides} /> }),
    };
  }
  const own = entryPoints.find((each) => each.slug === slug) ?? notFound();
  function content() {
    const { headings, blocks } = pageOf(own, entryPoints);
    return { headings, text: <ReferenceText slug={slug} blocks={blocks} /> };
  }
  return { title: titleOf(own), summary: summaryOf(own.comment), guide: null, content };
}

/** The contents beside a page. The protocols are too many, so only their own pages list them. */
const groupsBeside = ({ guides, entryPoints }: Docs, current: string) =>
  [
    ...inGroups(guides).map((group) => ({
      title: group.title,
      pages: group.guides.map(({ slug, lesson }) => ({ slug, title: lesson.title })),
    })),
    {
      title: "API reference",
      pages: entryPoints
        .filter(({ slug }) => slug === current || !slug.startsWith("protocols/"))
        .map((own) => ({ slug: own.slug, title: titleOf(own).replace("lightcone/", "") })),
    },
  ].filter(({ pages }) => pages.length > 0);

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
  const { title, guide, content } = find(all, slug);
  const targets = guideTargets(all.guides, slug);
  const { headings, text } = content();
  return (
    <Frame path={docsPath(slug)} title={title} hasContents menu={<ContentsButton />}>
      {targets.length > 0 && <FollowAnchor targets={targets} otherwise={null} />}
      <article className={`lesson docs ${guide ? "guide" : "api"}`}>
        <header className="lesson-head">
          <p className="part">
            <a href={address("/docs/")}>Docs</a> · {guide ? "Guide" : "API reference"}
          </p>
          <h1 id={guide ? titleAnchor(guide) : undefined}>{title}</h1>
        </header>
        <ErrorBoundary>
          <DocsContents
            groups={groupsBeside(all, slug)}
            slug={slug}
            headings={headings}
            home={address("/docs/")}
          />
        </ErrorBoundary>
        {text}
      </article>
    </Frame>
  );
}
