"use client";
import { SolvedCount, useSavedWork, type Work } from "@lightcone/components/returning";
import { createContext, use, useMemo, type ReactNode } from "react";
import { placeToContinue, solvedIn, type Listed, type Place } from "./place.ts";

const PlaceContext = createContext<Place | null>(null);
const WorkContext = createContext<Work | null>(null);

type Props = { readonly lessons: readonly Listed[]; readonly children: ReactNode };

/** The content of the home page, which shows returning readers where to continue. */
export function Returning({ lessons, children }: Props) {
  const work = useSavedWork();
  const place = useMemo(() => work && placeToContinue(work, lessons), [work, lessons]);
  return (
    <PlaceContext value={place}>
      <WorkContext value={work}>
        <div className="home-page">{children}</div>
      </WorkContext>
    </PlaceContext>
  );
}

/**
 * The first links of the home page (the children). For returning readers, a link to their place covers them. The children keep their
 * space, so nothing moves when the saved work has been read.
 */
export function Begin({ lessons, children }: { readonly lessons: string; readonly children: ReactNode }) {
  const place = use(PlaceContext);
  return (
    <p className="home-begin">
      <span className={place ? "covered" : undefined}>{children}</span>
      {place && (
        <a className="begin" href={`${lessons}${place.slug}/${place.anchor ? `#${place.anchor}` : ""}`}>
          Continue with “{place.title}”
        </a>
      )}
    </p>
  );
}

/** Marks the lesson in a list with which the reader continues. It takes no space. */
export function HereMark({ slug }: { readonly slug: string }) {
  return use(PlaceContext)?.slug === slug && <span className="here">Continue here</span>;
}

/** The reader's progress in a lesson of a list. The page reads the saved work once for all lessons. */
export function ListedProgress({ lesson }: { readonly lesson: Listed }) {
  const work = use(WorkContext);
  return <SolvedCount exercises={lesson.exercises} solved={work ? solvedIn(work, lesson) : []} />;
}
