"use client";
import { navigationMessages } from "@lightcone/base";
import { useMessages } from "@lightcone/components/language";
import { SectionProgress } from "@lightcone/components";
import { useSavedWork, type Work } from "@lightcone/components/returning";
import type { Heading } from "@lightcone/mdx";
import { inLanguage } from "../language.ts";
import { usePlan } from "../plans/use-plan.ts";
import { solvedIn } from "../returning/place.ts";
import { ContentsFold, ContentsMenu, ContentsPart, Sections } from "./contents-menu.tsx";
import {
  asPart,
  progressIn,
  progressInPart,
  type OutlineEntry,
  type OutlinePart,
  type OutlinePath,
} from "./outline.ts";
import { ProgressMark } from "./progress-mark.tsx";
import { useReadingPlace } from "../returning/use-reading-place.ts";
import { useCurrentSection } from "./use-current-section.ts";

type Props = {
  readonly parts: readonly OutlinePart[];
  /** The paths that contain this lesson. */
  readonly paths: readonly OutlinePath[];
  /** The ids of all other plans. Their readers see the lessons of this part. */
  readonly otherPlans: readonly string[];
  /** The language of the titles of parts and paths. */
  readonly language: string | undefined;
  /** The slug of the lesson on this page. */
  readonly slug: string;
  readonly headings: readonly Heading[];
  /** The ids of the headings of the extras. Only the references follow them. */
  readonly extras: readonly string[];
  /** The exercises of each section, by the id of its heading. */
  readonly exercises: Readonly<Record<string, readonly string[]>>;
  readonly mapAddress: string;
};

/** The lessons of the reader's path or else of this part, with the reader's progress. Sections and the other parts are folded. */
export function CourseContents({
  parts,
  paths,
  otherPlans,
  language,
  slug,
  headings,
  extras,
  exercises,
  mapAddress,
}: Props) {
  const t = useMessages(navigationMessages);
  const work = useSavedWork();
  const section = useCurrentSection(headings);
  useReadingPlace(slug, headings, section, extras[0]);

  const plan = usePlan();
  const path = paths.find(({ id }) => id === plan);
  const current = path
    ? asPart(path, parts)
    : parts.find(({ entries }) => entries.some((entry) => entry.slug === slug))!;
  const others = parts.filter((part) => part !== current);

  const listOf = (entry: OutlineEntry, listed: readonly Heading[]) => (
    <Sections
      headings={listed}
      current={section}
      language={entry.language}
      markOf={(id) => <SectionProgress exercises={exercises[id] ?? []} solved={solvedIn(work, entry)} />}
    />
  );
  const end = headings.findIndex(({ id }) => extras.includes(id));
  const sectionsOf = (entry: OutlineEntry) => (
    <ContentsFold summary={t.node("sections")}>
      {listOf(entry, end < 0 ? headings : headings.slice(0, end))}
      {end >= 0 && (
        <>
          <p className="extras-title">{t.node("extras")}</p>
          {listOf(entry, headings.slice(end, end + extras.length))}
          {listOf(entry, headings.slice(end + extras.length))}
        </>
      )}
    </ContentsFold>
  );
  const itemOf = (entry: OutlineEntry, isCurrent: boolean) => (
    <li key={entry.slug}>
      <LessonLink entry={entry} isCurrent={isCurrent} work={work} />
      {isCurrent && headings.length > 0 && sectionsOf(entry)}
    </li>
  );
  // Labs come last and have no numbers, so that the numbers agree with the head of the lesson.
  const entriesOf = (part: OutlinePart) => {
    const lessons = part.entries.filter(({ isLab }) => !isLab);
    const labs = part.entries.filter(({ isLab }) => isLab);
    const item = (entry: OutlineEntry) => itemOf(entry, part === current && entry.slug === slug);
    return (
      <>
        <ol className="lessons">{lessons.map(item)}</ol>
        {labs.length > 0 && <ul className="labs">{labs.map(item)}</ul>}
      </>
    );
  };
  // Until React knows the reader's path, a style hides the part's list from the readers of these paths.
  const shownIn = plan === null && paths.length > 0 ? otherPlans.join(" ") : undefined;
  return (
    <ContentsMenu section={section} list={path?.id}>
      <div data-plans={shownIn}>
        {others.length > 0 && (
          <p className="part-title">
            <span {...inLanguage(language)}>{current.title}</span>
          </p>
        )}
        {entriesOf(current)}
      </div>
      {others.length > 0 && (
        <ContentsFold summary={t.node(path ? "allLessons" : "otherParts")}>
          {others.map((part, place) => (
            <ContentsPart
              key={place}
              isCurrent={false}
              summary={
                <>
                  <span {...inLanguage(language)}>{part.title}</span>
                  <ProgressMark {...progressInPart(work, part.entries)} />
                </>
              }
            >
              {entriesOf(part)}
            </ContentsPart>
          ))}
          <a className="to-map" href={mapAddress}>
            {t.node("map")}
          </a>
        </ContentsFold>
      )}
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
