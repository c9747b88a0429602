/** A served figure, with the clicks that its code has not carried out yet. */
export type ClickedFigure = HTMLElement & { earlyClicks?: Set<MouseEvent> };

/** Returns the clicks once. */
export function takeEarlyClicks({ earlyClicks }: ClickedFigure): MouseEvent[] {
  const clicks = [...(earlyClicks ?? [])];
  earlyClicks?.clear();
  return clicks;
}

function noteClicks(): void {
  const note = (click: MouseEvent) => {
    const figure = (click.target as Element).closest?.(".lc-scene-still")?.closest<ClickedFigure>("figure");
    if (figure) (figure.earlyClicks ??= new Set()).add(click);
  };
  addEventListener("click", note, true);
}

/** A script for the head of a page. Without it, the clicks before React has started would be lost. */
export const earlyClicksScript = `(${String(noteClicks)})()`;
