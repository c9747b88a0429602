"use client";
import { navigationMessages } from "@lightcone/base";
import { useMessages } from "@lightcone/components/language";
import type { Heading } from "@lightcone/mdx";
import { useEffect, useRef, type MouseEvent, type ReactNode } from "react";
import { inLanguage } from "../language.ts";
import { useIsCovered } from "./use-is-covered.ts";

/** The colon keeps this id apart from the anchors of headings. */
const id = "course:contents";

/** Opens the contents in a narrow window. The browser does that without scripts. */
export function ContentsButton() {
  const t = useMessages(navigationMessages);
  return (
    <button type="button" className="contents-button" popoverTarget={id}>
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d="M1 3.5h14M1 8h14M1 12.5h14" />
      </svg>
      {t.node("contents")}
    </button>
  );
}

type MenuProps = {
  readonly section: string | null;
  /** Changes when another list replaces the present one. */
  readonly list?: string | undefined;
  readonly children: ReactNode;
};

/** A column beside the text, or a menu in a narrow window. It keeps the link to the current section in view. */
export function ContentsMenu({ section, list, children }: MenuProps) {
  const t = useMessages(navigationMessages);
  const box = useRef<HTMLElement>(null);
  useEffect(() => revealCurrent(box.current!), [section, list]);
  const isCovered = useIsCovered(box);

  return (
    <nav
      ref={box}
      id={id}
      className="course-contents"
      popover="auto"
      data-covered={isCovered}
      lang={t.mark("contents").lang}
      aria-label={t("contents")}
      onClick={closeAfterLink}
      onToggle={({ target, currentTarget }) => target === currentTarget && revealCurrent(currentTarget)}
    >
      <button type="button" popoverTarget={id} popoverTargetAction="hide">
        {t.node("close")}
      </button>
      {children}
    </nav>
  );
}

type PartProps = { readonly summary: ReactNode; readonly isCurrent: boolean; readonly children: ReactNode };

export const ContentsPart = ({ summary, isCurrent, children }: PartProps) => (
  // A reader can unfold a part before the scripts arrive.
  <details open={isCurrent} data-current={isCurrent} suppressHydrationWarning>
    <summary>{summary}</summary>
    {children}
  </details>
);

type FoldProps = { readonly summary: ReactNode; readonly children: ReactNode };

/** A list that stays closed until the reader asks for it, which may be before the scripts arrive. */
export const ContentsFold = ({ summary, children }: FoldProps) => (
  <details className="fold" suppressHydrationWarning>
    <summary>{summary}</summary>
    {children}
  </details>
);

type SectionsProps = {
  readonly headings: readonly Heading[];
  readonly current: string | null;
  readonly language?: string | undefined;
  /** A mark after the text of a heading. */
  readonly markOf?: (id: string) => ReactNode;
};

export function Sections({ headings, current, language, markOf }: SectionsProps) {
  if (headings.length === 0) return null;
  return (
    <ol className="sections" {...inLanguage(language)}>
      {headings.map(({ id, depth, text }) => (
        <li key={id} className={depth === 3 ? "deep" : undefined}>
          <a href={`#${id}`} aria-current={id === current ? "location" : undefined}>
            {text}
            {markOf?.(id)}
          </a>
        </li>
      ))}
    </ol>
  );
}

function closeAfterLink({ target, currentTarget }: MouseEvent<HTMLElement>): void {
  if ((target as Element).closest("a") && currentTarget.matches(":popover-open")) currentTarget.hidePopover();
}

/** Keeps the reader's place visible in a long list. `scrollIntoView` would also interrupt the scrolling of the page. */
function revealCurrent(box: HTMLElement): void {
  const current = [...box.querySelectorAll("[aria-current]")].findLast(
    (link) => !link.closest("details:not([open])"),
  );
  if (current === undefined) return;
  const outer = box.getBoundingClientRect();
  const inner = current.getBoundingClientRect();
  if (inner.top < outer.top || inner.bottom > outer.bottom - inner.height)
    box.scrollTop += inner.top - outer.top - outer.height / 3;
}
