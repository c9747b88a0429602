import {
  type Place,
  playedFor,
  secondsBetween,
  type SharedStory,
  type Staging,
} from "@lightcone/diagrams/scene";
import { useEffect, useEffectEvent, useMemo, useState } from "react";

export const prefersStill = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

type State = Place & {
  readonly story: SharedStory;
  /** The time at which the motion began, and the step at which it ends; null while the scene stands still. */
  readonly from: number;
  readonly until: number | null;
  readonly isPlaying: boolean;
  /** Whether the scene has just played up to its step, so that the caption is still unread. */
  readonly hasArrived?: boolean;
  /** The step that the reader has chosen. Playing chooses none, so that a move never depends on an animation. */
  readonly chosen: number | null;
  /** Whether the scene is playing the consequences of a move. */
  readonly isAftermath?: boolean | undefined;
};

/** A step, or a time from which the scene plays on. */
export type Arrival = { readonly step: number } | { readonly micros: number; readonly isAftermath?: boolean };

/** The longest time for one Next, and for playing all that is left of a run that does not run on. */
const SECONDS = { step: 2.2, rest: 16 };

const at = (story: SharedStory, step: number): State => ({
  story,
  step,
  micros: story.steps[step]!.micros,
  from: 0,
  until: null,
  isPlaying: false,
  chosen: step,
});

export type Playhead = ReturnType<typeof usePlayhead>;

type Options = {
  readonly stagings: readonly Staging[];
  /** Whether the scene must wait, because nobody sees it or a change is on its way. */
  readonly isHeld: boolean;
  readonly runsOn: boolean;
  /** Where the scene goes when the story is replaced. */
  readonly arrival: (previous: SharedStory) => Arrival;
};

/** The place of a scene in its story, and its motion. It rests at each step for as long as the caption takes to read. */
export function usePlayhead(story: SharedStory, { stagings, isHeld, runsOn, arrival }: Options) {
  const [held, setState] = useState(() => at(story, story.opening));
  const { steps } = story;
  const last = steps.length - 1;
  const playingFrom = (place: Place): State => ({
    step: place.step,
    micros: place.micros,
    story,
    from: place.micros,
    until: last,
    isPlaying: true,
    chosen: null,
  });
  let state = held;
  if (held.story !== story) {
    const to = arrival(held.story);
    const step =
      "step" in to
        ? to.step
        : Math.max(
            0,
            steps.findLastIndex(({ micros }) => micros < to.micros),
          );
    state =
      "step" in to || step === last
        ? at(story, step)
        : { ...playingFrom({ step, micros: to.micros }), isAftermath: to.isAftermath };
    setState(state);
  }
  const { step, micros, from, until, isPlaying, chosen, isAftermath = false } = state;
  const layouts = useMemo(() => stagings.map(({ layout }) => layout), [stagings]);

  const arrive = () => {
    const next = { ...at(story, step + 1), chosen };
    setState(
      step + 1 >= until! ? next : { ...next, until, from, isPlaying, isAftermath, hasArrived: isPlaying },
    );
  };
  const isMoving = until !== null && step < last && !isHeld;
  const destinationMicros = until === null ? null : steps[until]!.micros;
  const speed = useMemo(() => {
    const longest = !isPlaying ? SECONDS.step : runsOn ? Infinity : SECONDS.rest;
    return Math.max(1, secondsBetween(layouts, from, destinationMicros ?? from) / longest);
  }, [layouts, from, destinationMicros, isPlaying, runsOn]);
  /** False when the motion has reached a step. */
  const advance = useEffectEvent((seconds: number): boolean => {
    if (!isMoving) return false;
    const limit = steps[step + 1]!.micros;
    const later = prefersStill() ? limit : playedFor(layouts, micros, seconds * speed, limit);
    if (later < limit) setState({ ...state, micros: later, hasArrived: false });
    else arrive();
    return later < limit;
  });
  const restMs = useEffectEvent(() => {
    // The reader has already read the caption at which they pressed a button.
    const reading = state.hasArrived === true ? readingMs(story, step) : 0;
    return isPlaying && prefersStill() && state.hasArrived === true ? Math.max(reading, 1_200) : reading;
  });
  useEffect(() => {
    if (!isMoving) return undefined;
    let before: number | null = null;
    let frame = 0;
    const next = (time: number) => {
      if (advance(Math.min(time - (before ?? time), 100) / 1_000)) frame = requestAnimationFrame(next);
      before = time;
    };
    const rest = setTimeout(() => (frame = requestAnimationFrame(next)), restMs());
    return () => {
      clearTimeout(rest);
      cancelAnimationFrame(frame);
    };
  }, [isMoving, step, story]);

  const goTo = (target: number) => setState(at(story, Math.max(0, Math.min(last, target))));
  return {
    place: { step, micros } satisfies Place,
    /** The step that the scene is at, or on its way to after Next. */
    destination: isPlaying ? step : (until ?? step),
    isPlaying,
    isMoving,
    chosen,
    isAftermath,
    goTo,
    back: () => goTo(micros > steps[step]!.micros || (until !== null && !isPlaying) ? step : step - 1),
    /** Moves to the next step. While the scene is on its way there, it arrives at once and goes on to the one after. */
    next() {
      const start = until !== null && !isPlaying ? at(story, until) : state;
      if (start.step === last || prefersStill() || isHeld) return goTo(start.step + 1);
      return setState({
        ...start,
        from: start.micros,
        until: start.step + 1,
        chosen: start.step + 1,
        isAftermath: false,
        isPlaying: false,
        hasArrived: false,
      });
    },
    play() {
      if (step < last) setState(playingFrom({ step, micros }));
    },
    replay() {
      if (last > 0) setState({ ...playingFrom(at(story, 0)), hasArrived: true });
    },
    pause: () => setState({ ...state, until: null, isPlaying: false, chosen: step, isAftermath: false }),
  };
}

function readingMs({ steps }: SharedStory, step: number): number {
  const { words, isWritten } = steps[step]!;
  if (step === 0) return 900;
  if (isWritten) return Math.min(3_500, 500 + 24 * words().length);
  return steps.length <= 30 ? 1_000 : steps.length <= 80 ? 300 : 0;
}
