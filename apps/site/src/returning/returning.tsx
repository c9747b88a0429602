"use client";
import { navigationMessages } from "@lightcone/base";
import { useMessages } from "@lightcone/components/language";
import {
  SolvedCount,
  useSavedWork,
  useWorkWithStatus,
  type Work,
  type WorkStatus,
} from "@lightcone/components/returning";
import { createContext, use, useMemo, type ReactNode } from "react";
import { usePlan } from "../plans/use-plan.ts";
import {
  beginningOf,
  placeToContinue,
  solvedIn,
  type Homework,
  type Listed,
  type Orders,
  type Place,
} from "./place.ts";
import { WorkContext } from "./work-context.tsx";

/** Where the reader continues, and where the reader's plan begins. */
type Places = Readonly<Record<"place" | "first", Place | Homework | null>>;

const PlaceContext = createContext<Places>({ place: null, first: null });
export const ListContext = createContext<readonly Listed[]>([]);
export const WorkStatusContext = createContext<WorkStatus>("pending");

function usePlaces(work: Work | null, lessons: readonly Listed[], orders: Orders | undefined): Places {
  const plan = usePlan();
  const order = plan === null ? undefined : orders?.[plan];
  return useMemo(
    () => ({
      place: work && placeToContinue(work, lessons, Date.now(), order),
      first: order?.[0] ? beginningOf(order[0], lessons) : null,
    }),
    [work, lessons, order],
  );
}

type Props = {
  readonly orders?: Orders;
  readonly lessons: readonly Listed[];
  readonly className: string;
  readonly children: ReactNode;
};

/** The content of a page that shows returning readers their progress, and where to continue. */
export function Returning({ lessons, orders, className, children }: Props) {
  const { work, status } = useWorkWithStatus();
  const places = usePlaces(work, lessons, orders);
  return (
    <PlaceContext value={places}>
      <WorkContext value={work}>
        <ListContext value={lessons}>
          <WorkStatusContext value={status}>
            <div className={className}>{children}</div>
          </WorkStatusContext>
        </ListContext>
      </WorkContext>
    </PlaceContext>
  );
}

/**
 * The main link of the home page. For returning readers, a link to their place covers it. It keeps its space, so nothing moves when
 * the saved work has been read.
 */
export function Begin({ home, start }: { readonly home: string; readonly start: string }) {
  const t = useMessages(navigationMessages);
  const { place, first } = use(PlaceContext);
  return (
    <>
      <a className={place ? "begin covered" : "begin"} href={first ? addressOf(home, first) : start}>
        {t.node("start")}
      </a>
      {place && (
        <a className="begin" href={addressOf(home, place)}>
          {t.rich(
            "continue",
            (text) => (
              <span className="begin-place">{text}</span>
            ),
            { title: place.title },
          )}
        </a>
      )}
    </>
  );
}

export function addressOf(home: string, place: Place | Homework): string {
  if ("path" in place) return home + place.path.slice(1);
  return `${home}${place.isLab ? "" : "lessons/"}${place.slug}/${place.anchor ? `#${place.anchor}` : ""}`;
}

/** A link to the reader's place, or to the first lesson. */
export function PlaceLink({
  home,
  lessons,
  orders,
}: { readonly home: string } & Pick<Props, "lessons" | "orders">) {
  const t = useMessages(navigationMessages);
  const { place, first } = usePlaces(useSavedWork(), lessons, orders);
  const start = first ?? (lessons[0] && beginningOf(lessons[0].slug, lessons));
  if (place === null)
    return start && <a href={addressOf(home, start)}>{t.node("startWith", { title: start.title })}</a>;
  return (
    <a href={addressOf(home, place)}>
      {place.title}
      {"section" in place && `: ${place.section}`}
    </a>
  );
}

/** Marks the lesson in a list with which the reader continues. It takes no space. */
export function HereMark({ slug }: { readonly slug: string }) {
  const t = useMessages(navigationMessages);
  const { place } = use(PlaceContext);
  return (
    place !== null &&
    "slug" in place &&
    place.slug === slug && (
      <span className="here" lang="en">
        {t.node("continueHere")}
      </span>
    )
  );
}

/** The reader's progress in a lesson of a list. The page reads the saved work once for all lessons. */
export function ListedProgress({ lesson }: { readonly lesson: Listed }) {
  const work = use(WorkContext);
  return (
    <SolvedCount
      exercises={lesson.exercises}
      solved={solvedIn(work, lesson)}
      message={lesson.isLab ? "stages" : "exercises"}
    />
  );
}

type StageProps = { readonly lab: Listed; readonly id: string; readonly number: number };

/** The number of a lab's stage, or a check mark once the reader has passed it. */
export function StageMark({ lab, id, number }: StageProps) {
  const t = useMessages(navigationMessages);
  const work = use(WorkContext);
  const isPassed = solvedIn(work, lab).includes(id);
  return (
    <span
      className="stage-mark"
      data-done={isPassed}
      role="img"
      {...t.label(isPassed ? "passedStage" : "stage", { number })}
    >
      {isPassed ? "✓" : number}
    </span>
  );
}

/** The reader's progress in the whole course, including the exercises of extras. */
export function TotalProgress() {
  const t = useMessages(navigationMessages);
  const work = use(WorkContext);
  const lessons = use(ListContext);
  const named = (lesson: Listed, ids: readonly string[]) => ids.map((id) => `${lesson.slug} ${id}`);
  const all = (ofLabs: boolean) =>
    lessons.flatMap((each) =>
      Boolean(each.isLab) === ofLabs ? named(each, [...each.exercises, ...(each.extras ?? [])]) : [],
    );
  const exercises = all(false);
  const stages = all(true);
  if (exercises.length + stages.length === 0) return null;
  const solved = lessons.flatMap((each) => named(each, solvedIn(work, each)));
  const counts = [
    exercises.length > 0 && <SolvedCount key="exercises" exercises={exercises} solved={solved} />,
    stages.length > 0 && <SolvedCount key="stages" exercises={stages} solved={solved} message="labStages" />,
  ].filter((count) => count !== false);
  return <p className="total-progress">{t.node("progress", { counts })}</p>;
}
