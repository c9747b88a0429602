"use client";
import type { Heading } from "@lightcone/lessons";
import { useEffect, useState, type ReactNode } from "react";

type Props = {
  readonly headings: readonly Heading[];
  /** The content after a heading in the list. */
  readonly mark: (heading: string) => ReactNode;
};

/** The headings of the lesson, in a column beside the text or, on narrow screens, in a folded list above it. */
export function OnThisPage({ headings, mark }: Props) {
  const current = useCurrent(headings);
  if (headings.length === 0) return null;
  const list = (
    <ol>
      {headings.map(({ id, depth, text }) => (
        <li key={id} className={depth === 3 ? "deep" : undefined}>
          <a href={`#${id}`} aria-current={id === current ? "location" : undefined}>
            {text}
            {mark(id)}
          </a>
        </li>
      ))}
    </ol>
  );
  return (
    <>
      <details className="contents-fold">
        <summary lang="en">On this page</summary>
        <nav aria-label="On this page">{list}</nav>
      </details>
      <nav className="contents-rail" aria-label="On this page">
        <p lang="en">On this page</p>
        {list}
      </nav>
    </>
  );
}

/** The id of the current section: the last one whose heading is in the upper third of the window or above. */
function useCurrent(headings: readonly Heading[]): string | null {
  const [current, setCurrent] = useState<string | null>(null);

  useEffect(() => {
    const elements = headings.flatMap(({ id }) => document.getElementById(id) ?? []);
    const update = () => {
      const passed = elements.filter((element) => element.getBoundingClientRect().top < innerHeight / 3);
      setCurrent(passed.at(-1)?.id ?? null);
    };
    // The observed area reaches far above the page, so every jump makes headings enter or leave it.
    const observer = new IntersectionObserver(update, { rootMargin: "1000000px 0px -67% 0px" });
    for (const element of elements) observer.observe(element);
    return () => observer.disconnect();
  }, [headings]);

  return current;
}
