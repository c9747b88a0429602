import type { Heading } from "@lightcone/mdx";
import { useEffect, useState } from "react";

/** The id of the current section: the last one whose heading is in the upper third of the window or above. */
export function useCurrentSection(headings: readonly Heading[]): string | null {
  const [current, setCurrent] = useState<string | null>(null);

  useEffect(() => {
    const elements = headings.flatMap(({ id }) => document.getElementById(id) ?? []);
    const update = () => {
      const passed = elements.filter((element) => {
        const [box] = element.getClientRects(); // a hidden heading has none
        return box !== undefined && box.top < innerHeight / 3;
      });
      setCurrent(passed.at(-1)?.id ?? null);
    };
    // The observed area reaches far above the page, so every jump makes headings enter or leave it.
    const observer = new IntersectionObserver(update, { rootMargin: "1000000px 0px -67% 0px" });
    for (const element of elements) observer.observe(element);
    return () => observer.disconnect();
  }, [headings]);

  return current;
}
