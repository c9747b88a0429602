import { saveReading } from "@lightcone/components/returning";
import type { Heading } from "@lightcone/mdx";
import { useEffect, useRef } from "react";
import { textId } from "../text-id.ts";

/** A section that only scrolls past does not count. */
const settleMs = 1_000;

/** A reader who scrolls up may only be on the way to the header, so an earlier section counts after this time. */
const dwellMs = 15_000;

/**
 * Saves the `current` section when the reader stays in it, or presses something in the text. Slides save nothing. The section
 * before `firstExtra` is a last one too, because the lesson ends there.
 */
export function useReadingPlace(
  lesson: string,
  headings: readonly Heading[],
  current: string | null,
  firstExtra: string | undefined,
): void {
  /** The index of the saved heading; -1 stands for the text before the first one. */
  const saved = useRef<number | null>(null);
  useEffect(() => {
    const place = headings.findIndex(({ id }) => id === current);
    const heading = headings[place];
    // A reader who jumps to the references is looking up a citation, and has not finished the lesson.
    if (current === "references" && saved.current !== place - 1) return;
    const later = headings.slice(place + 1);
    const isLast = later.every(({ id }) => id === "references") || later[0]?.id === firstExtra;
    function save() {
      const isPresenting = document.documentElement.hasAttribute("data-presenting");
      if (saved.current === place || document.hidden || isPresenting) return;
      saved.current = place;
      void saveReading(lesson, heading ? { id: heading.id, title: heading.text, isLast } : null);
    }
    const timer = setTimeout(save, place > (saved.current ?? -1) ? settleMs : dwellMs);
    const text = document.getElementById(textId);
    text?.addEventListener("click", save, true);
    return () => {
      clearTimeout(timer);
      text?.removeEventListener("click", save, true);
    };
  }, [lesson, headings, current, firstExtra]);
}
