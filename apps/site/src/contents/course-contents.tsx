"use client";
import { navigationMessages } from "@lightcone/base";
import { useMessages } from "@lightcone/components/language";
import { SectionProgress } from "@lightcone/components";
import { useSavedWork, type Work } from "@lightcone/components/returning";
import type { Heading } from "@lightcone/lessons";
import { inLanguage } from "../language.ts";
import { solvedIn } from "../returning/place.ts";
import { ContentsMenu, ContentsPart, Sections } from "./contents-menu.tsx";
import { progressIn, progressInPart, type OutlineEntry, type OutlinePart } from "./outline.ts";
import { ProgressMark } from "./progress-mark.tsx";
import { useReadingPlace } from "../returning/use-reading-place.ts";
import { useCurrentSection } from "./use-current-section.ts";

type Props = {
  readonly parts: readonly OutlinePart[];
  /** The language of the parts' titles. */
  readonly language: string | undefined;
  /** The slug of the lesson on this page. */
  readonly slug: string;
  readonly headings: readonly Heading[];
  /** The exercises of each section, by the id of its heading. */
  readonly exercises: Readonly<Record<string, readonly string[]>>;
  readonly mapAddress: string;
};

/** The parts of the course, their lessons, and the sections of this lesson. */
export function CourseContents({ parts, language, slug, headings, exercises, mapAddress }: Props) {
  const t = useMessages(navigationMessages);
  const work = useSavedWork();
  const section = useCurrentSection(headings);
  useReadingPlace(slug, headings, section);

  const sectionsOf = (entry: OutlineEntry) => (
    <Sections
      headings={headings}
      current={section}
      language={entry.language}
      markOf={(id) => (
        <SectionProgress exercises={exercises[id] ?? []} solved={work ? solvedIn(work, entry) : []} />
      )}
    />
  );
  const lessonsOf = ({ entries }: OutlinePart) => (
    <ol>
      {entries.map((entry) => (
        <li key={entry.slug}>
          <LessonLink entry={entry} isCurrent={entry.slug === slug} work={work} />
          {entry.slug === slug && sectionsOf(entry)}
        </li>
      ))}
    </ol>
  );
  return (
    <ContentsMenu section={section}>
      {parts.length === 1
        ? lessonsOf(parts[0]!)
        : parts.map((part, place) => (
            <ContentsPart
              key={place}
              isCurrent={part.entries.some((entry) => entry.slug === slug)}
              summary={
                <>
                  <span {...inLanguage(language)}>{part.title}</span>
                  <ProgressMark {...progressInPart(work, part)} />
                </>
              }
            >
              {lessonsOf(part)}
            </ContentsPart>
          ))}
      <a className="to-map" href={mapAddress}>
        {t.node("map")}
      </a>
    </ContentsMenu>
  );
}

type LinkProps = { readonly entry: OutlineEntry; readonly isCurrent: boolean; readonly work: Work | null };

function LessonLink({ entry, isCurrent, work }: LinkProps) {
  const t = useMessages(navigationMessages);
  return (
    <a href={isCurrent ? "#main" : entry.address} aria-current={isCurrent ? "page" : undefined}>
      <span {...inLanguage(entry.language)}>
        {entry.title}
        {entry.isDraft && <i lang="en"> {t.node("draft")}</i>}
      </span>
      <ProgressMark {...progressIn(work, [entry])} isLab={entry.isLab === true} />
    </a>
  );
}
