/** Connects a scene with the page around it: the viewport, predictions and slides. */
import { type RefObject, useEffect, useEffectEvent, useState } from "react";
import { flushSync } from "react-dom";
import { isPresenting } from "../../presenting.ts";
import { liveEvent, playedEvent, playEvent, stepEvent } from "./context.ts";
import { type Playhead, prefersStill } from "./use-playhead.ts";

/** A scene that nobody sees must not run on. */
export function useIsSeen(figure: RefObject<HTMLElement | null>): boolean {
  const [isSeen, setSeen] = useState(true);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => setSeen(entries.at(-1)!.isIntersecting));
    observer.observe(figure.current!);
    return () => observer.disconnect();
  }, [figure]);
  return isSeen;
}

type Cues = {
  readonly steps: number;
  readonly playsByItself: boolean;
  /** Carries out what the reader did before the code arrived, and says whether there was anything. */
  readonly catchUp: () => boolean;
};

export function useCues(
  figure: RefObject<HTMLElement | null>,
  playhead: Playhead,
  { steps, playsByItself, catchUp }: Cues,
) {
  const [isAutomatic, setAutomatic] = useState(false);
  if (isAutomatic && !playhead.isPlaying) setAutomatic(false);
  const play = useEffectEvent(() => {
    figure.current!.removeAttribute("data-play");
    playhead.replay();
  });
  const begin = useEffectEvent(() => {
    if (catchUp()) return;
    if (figure.current!.hasAttribute("data-play")) play();
    else if (playsByItself && !prefersStill() && !isPresenting()) {
      playhead.replay();
      setAutomatic(true);
    }
  });
  const show = useEffectEvent((step: number) =>
    step === playhead.destination + 1 ? playhead.next() : playhead.goTo(step),
  );
  useEffect(() => {
    const ended = new AbortController();
    const { signal } = ended;
    const onStep = (request: Event) => {
      request.preventDefault();
      // React would render later than after a click, and a quick second key would repeat the step.
      queueMicrotask(() => flushSync(() => show((request as CustomEvent<number>).detail)));
    };
    figure.current!.addEventListener(playEvent, () => play(), { signal });
    figure.current!.addEventListener(stepEvent, onStep, { signal });
    begin();
    figure.current!.dispatchEvent(new Event(liveEvent, { bubbles: true }));
    return () => ended.abort();
  }, [figure]);

  const isAtEnd = playhead.place.step === steps - 1;
  const [hasLeftEnd, setHasLeftEnd] = useState(false);
  if (!isAtEnd && !hasLeftEnd) setHasLeftEnd(true);
  useEffect(() => {
    if (isAtEnd && (hasLeftEnd || steps === 1))
      figure.current!.dispatchEvent(new Event(playedEvent, { bubbles: true }));
  }, [figure, isAtEnd, hasLeftEnd, steps]);
  return { isAutomatic };
}
