/** The only part of the workbench that a page loads at its start. */
import { type RefObject, useCallback, useContext, useEffect, useMemo, useRef, useState } from "react";
import type { SceneHost } from "../diagram/scene/context.ts";
import { keepEarlyKeys, takeEarlyKeys } from "../shortcuts/early-keys.ts";
import { EmbedContext } from "../page/embed-context.ts";
import { useIsHydrated } from "../hydration.ts";
import type { WorkbenchDialog } from "../workbench/workbench-dialog.tsx";

const loadDialog = () => import("../workbench/workbench-dialog.tsx");

/** The reader seems about to open a workbench. Opening it reports a failure. */
const prefetchDialog = () => void loadDialog().catch(() => {});

/** Loads the workbench on demand. `Dialog` is null while it is closed. */
export function useWorkbenchDialog() {
  const [loaded, setLoaded] = useState<{ WorkbenchDialog: typeof WorkbenchDialog } | "failed" | null>(null);
  const isEmbedded = useContext(EmbedContext);
  const [startsAtResult, setStartsAtResult] = useState(false);
  const load = useCallback(() => {
    loadDialog().then(setLoaded, () => {
      takeEarlyKeys();
      setLoaded("failed");
    });
  }, []);
  const open = useCallback(() => {
    keepEarlyKeys();
    load();
  }, [load]);
  const openResult = useCallback(() => {
    setStartsAtResult(true);
    load();
  }, [load]);
  // The editor has taken the keys by now, unless it has no focus.
  useEffect(() => {
    if (loaded !== null) takeEarlyKeys();
  }, [loaded]);
  useEffect(() => () => void takeEarlyKeys(), []);
  return {
    Dialog: loaded === null || loaded === "failed" ? null : loaded.WorkbenchDialog,
    hasFailed: loaded === "failed",
    /** Null in an embed, whose window is only as large as its cell. */
    open: isEmbedded ? null : open,
    openResult: isEmbedded ? null : openResult,
    startsAtResult,
    close() {
      setLoaded(null);
      setStartsAtResult(false);
    },
  };
}

/** Lets the scenes of a cell open its workbench. When that closes, Inspect gets the focus back. */
export function useSceneHost(
  { Dialog, openResult }: ReturnType<typeof useWorkbenchDialog>,
  cell: RefObject<HTMLElement | null>,
  code: SceneHost["code"],
): SceneHost {
  const isInWorkbench = Dialog !== null;
  const inspected = useRef(-1);
  useEffect(() => {
    if (isInWorkbench) return;
    inspectButtons(cell.current)[inspected.current]?.focus();
    inspected.current = -1;
  }, [isInWorkbench, cell]);
  return useMemo(() => {
    const openWorkbench = () => {
      inspected.current = Math.max(
        0,
        inspectButtons(cell.current).indexOf(document.activeElement as HTMLElement),
      );
      openResult!();
    };
    return { code: isInWorkbench ? null : code, isInWorkbench, openWorkbench: openResult && openWorkbench };
  }, [code, isInWorkbench, openResult, cell]);
}

const inspectButtons = (cell: HTMLElement | null) => [
  ...(cell?.querySelectorAll<HTMLElement>("[data-do=inspect]") ?? []),
];

export function WorkbenchButton({ onOpen }: { readonly onOpen: () => void }) {
  return (
    <button
      type="button"
      className="lc-button lc-expand"
      aria-label="Open in the workbench"
      aria-haspopup="dialog"
      disabled={!useIsHydrated()}
      onClick={onOpen}
      onPointerEnter={prefetchDialog}
      onFocus={prefetchDialog}
    >
      <svg viewBox="0 0 14 14" aria-hidden="true">
        <path d="M1 5V1h4M9 1h4v4M13 9v4H9M5 13H1V9" />
      </svg>
      <span>Workbench</span>
    </button>
  );
}
