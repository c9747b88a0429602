"use client";
import { cellMessages } from "@lightcone/base";
import { useEffect, useState } from "react";
import { useIsHydrated } from "../hydration.ts";
import { focusCell } from "./focus-cell.ts";
import { isLoaded, useLoaded } from "../use-loaded.ts";
import { areSingleKeysOn, isTyping } from "./single-keys.ts";
import { useMessages } from "../page/language.tsx";
import { NotLoadedDialog } from "../not-loaded.tsx";

/** The keys that work everywhere on a lesson's page, and the button that lists all shortcuts. */
export function Shortcuts() {
  const t = useMessages(cellMessages);
  const isAlive = useIsHydrated();
  const [isOpen, setOpen] = useState(false);
  const dialog = useLoaded(isOpen, () => import("./shortcut-dialog.tsx"));

  useEffect(() => {
    const listen = (event: KeyboardEvent) => {
      if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
      if (isTyping(event.target) || document.querySelector("dialog[open]") !== null || !areSingleKeysOn())
        return;
      if (event.key === "?") setOpen(true);
      else if (event.key === "j") goToCell(1);
      else if (event.key === "k") goToCell(-1);
      else return;
      event.preventDefault();
    };
    document.addEventListener("keydown", listen);
    return () => document.removeEventListener("keydown", listen);
  }, []);

  return (
    <>
      <button
        type="button"
        className="lc-shortcuts-button"
        disabled={!isAlive}
        aria-haspopup="dialog"
        aria-busy={isOpen && dialog === null}
        aria-keyshortcuts="?"
        onClick={() => setOpen(true)}
      >
        {t.node("shortcuts")} <kbd aria-hidden="true">?</kbd>
      </button>
      {dialog === "failed" && <NotLoadedDialog onClose={() => setOpen(false)} />}
      {isLoaded(dialog) && <dialog.ShortcutDialog onClose={() => setOpen(false)} />}
    </>
  );
}

/** Moves the focus to the next or previous cell, seen from the focused cell, or else from the middle of the screen. */
export function goToCell(step: 1 | -1, from: Element | null = document.activeElement): void {
  const cells = [...document.querySelectorAll<HTMLElement>(".lc-cell")].filter(
    (cell) => getComputedStyle(cell).display !== "none",
  );
  const here = cells.findIndex((cell) => cell.contains(from));
  const next = here >= 0 ? cells[here + step] : nearest(cells, step);
  if (next === undefined) return;
  focusCell(next, { preventScroll: true });
  const isTall = next.offsetHeight > window.innerHeight;
  next.scrollIntoView({ block: isTall ? "start" : "nearest" });
}

/** The first cell that starts below the middle of the screen, or the last one that starts above it. */
function nearest(cells: readonly HTMLElement[], step: 1 | -1): HTMLElement | undefined {
  const middle = window.innerHeight / 2;
  const isBelow = (cell: HTMLElement) => cell.getBoundingClientRect().top > middle;
  return step === 1 ? cells.find(isBelow) : cells.findLast((cell) => !isBelow(cell));
}
