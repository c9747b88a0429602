"use client";
import type { Heading } from "@lightcone/mdx";
import { ContentsMenu, ContentsPart, Sections } from "../contents/contents-menu.tsx";
import { useCurrentSection } from "../contents/use-current-section.ts";

type Page = { readonly slug: string; readonly title: string };

type Props = {
  readonly groups: readonly { readonly title: string; readonly pages: readonly Page[] }[];
  /** The slug of this page. */
  readonly slug: string;
  readonly headings: readonly Heading[];
  /** The address of `/docs/`. */
  readonly home: string;
};

/** The pages of the manual by group, with the sections of this page. */
export function DocsContents({ groups, slug, headings, home }: Props) {
  const section = useCurrentSection(headings);
  const isCurrent = (page: Page) => page.slug === slug;
  return (
    <ContentsMenu section={section}>
      <div lang="en">
        {groups.map(({ title, pages }) => (
          <ContentsPart key={title} summary={title} isCurrent={pages.some(isCurrent)}>
            <ol>
              {pages.map((page) => (
                <li key={page.slug}>
                  <a
                    href={isCurrent(page) ? "#main" : `${home}${page.slug}/`}
                    aria-current={isCurrent(page) ? "page" : undefined}
                  >
                    {page.title}
                  </a>
                  {isCurrent(page) && <Sections headings={headings} current={section} />}
                </li>
              ))}
            </ol>
          </ContentsPart>
        ))}
        <a className="to-map" href={home}>
          All pages, with summaries
        </a>
      </div>
    </ContentsMenu>
  );
}
