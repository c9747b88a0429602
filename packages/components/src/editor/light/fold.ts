/**
 * Hides the first lines of the light editor. A text area cannot hide lines, and a shorter text would lose the undo history.
 * So the text stays whole, and the style sheet moves the editor up and clips it.
 */
import { toOffset } from "@lightcone/cells/patterns";

/** `frame` contains the text area and its colored copy, which has an element for each line. */
type Parts = { readonly frame: HTMLElement; readonly copy: HTMLElement; readonly area: HTMLTextAreaElement };

type Fold = {
  readonly set: (lines: number) => void;
  /** The height of the hidden lines, in pixels. */
  readonly height: () => number;
  readonly dispose: () => void;
};

/** Calls `onEnter` when the selection reaches the hidden lines. */
export function createFold({ frame, copy, area }: Parts, onEnter?: () => void): Fold {
  let folded = 0;
  const firstShownOffset = () => toOffset(area.value, { line: folded + 1, column: 1 });
  const topOf = (index: number) => (copy.children[index] as HTMLElement | undefined)?.offsetTop ?? 0;
  const height = () => Math.max(0, topOf(folded) - topOf(0));
  const measure = () => frame.style.setProperty("--folded", `${height()}px`);
  const watchSelection = () => {
    if (area.selectionStart < firstShownOffset()) onEnter?.();
  };
  // Lines wrap differently at another width. A change of the layout must wait until all observers have run.
  const observer = new ResizeObserver(() => requestAnimationFrame(measure));
  observer.observe(copy);
  document.addEventListener("selectionchange", watchSelection);
  return {
    set(lines) {
      folded = lines;
      frame.toggleAttribute("data-folded", lines > 0);
      for (const [index, line] of [...copy.children].entries())
        line.toggleAttribute("data-folded", index < lines);
      measure();
      const start = firstShownOffset();
      if (area.selectionStart < start) area.setSelectionRange(start, start);
    },
    height,
    dispose() {
      observer.disconnect();
      document.removeEventListener("selectionchange", watchSelection);
    },
  };
}
