/**
 * Keeps an editor usable under an on-screen keyboard. Phones do not shrink the page for a keyboard. They shrink only the
 * visual viewport, and the style sheet cannot see that.
 */

/** A smaller loss of height comes from a browser's toolbar, not from a keyboard (CSS pixels). */
const leastKeyboardHeight = 100;

/** The space between the caret's line and the edge of the visible part (CSS pixels). */
const gap = 8;

export const isKeyboardOpen = (view: VisualViewport): boolean =>
  view.height * view.scale < innerHeight - leastKeyboardHeight;

/** Scrolls to the caret when the keyboard makes the editor's pane smaller. Returns a function that ends this. */
export function keepCaretInPane(area: HTMLTextAreaElement, copy: HTMLElement, pane: HTMLElement): () => void {
  const observer = new ResizeObserver(() => {
    const caret = document.activeElement === area ? placeOfLetter(copy, area.selectionStart) : null;
    if (caret !== null)
      pane.scrollTop += Math.max(0, caret.bottom + gap - pane.getBoundingClientRect().bottom);
  });
  observer.observe(pane);
  return () => observer.disconnect();
}

/**
 * Holds the cell's bar above the keyboard, and the caret above the bar. `copy` has the same text and layout as `area`.
 * Returns a function that ends this.
 */
export function keepAboveKeyboard(area: HTMLTextAreaElement, copy: HTMLElement): () => void {
  const code = area.closest<HTMLElement>(".lc-code");
  const program = code?.parentElement;
  const view = visualViewport;
  if (!code || !program?.querySelector(":scope > .lc-bar") || !view) return () => {};
  // A win replaces the bar of a game's code, even while its editor is open.
  const bar = () => program.querySelector<HTMLElement>(":scope > .lc-bar")!;
  const ended = new AbortController();
  const listening = { signal: ended.signal };
  const isBarFloating = () => bar().getBoundingClientRect().top < code.getBoundingClientRect().bottom - 1;

  const placeBar = () => {
    const covered = isKeyboardOpen(view) ? innerHeight - view.offsetTop - view.height : 0;
    program.style.setProperty("--covered", `${Math.max(0, covered)}px`);
    document.documentElement.toggleAttribute("data-keyboard", isKeyboardOpen(view));
  };

  const revealCaret = () => {
    if (document.activeElement !== area || area.selectionStart !== area.selectionEnd) return;
    if (!isKeyboardOpen(view) && !isBarFloating()) return; // the browser does this itself
    const caret = placeOfLetter(copy, area.selectionStart);
    if (caret === null) return;
    const below = caret.bottom + gap - (view.offsetTop + view.height - bar().offsetHeight);
    const above = caret.top - gap - view.offsetTop;
    if (below > 0) scrollBy({ top: below, behavior: "instant" });
    else if (above < 0) scrollBy({ top: above, behavior: "instant" });
  };

  /** The result of a run and the menu may be under the keyboard, or far below a floating bar. */
  const revealResult = ({ target }: Event) => {
    if ((target as Element).closest(".lc-bar :is(.lc-run, .lc-menu-button)") === null) return;
    if (!isKeyboardOpen(view) && !isBarFloating()) return;
    const top = code.getBoundingClientRect().bottom - (view.offsetTop + view.height / 3);
    area.blur(); // closes the keyboard: Safari does not move the focus to a button
    if (top > 0) scrollBy({ top, behavior: "instant" });
  };

  program.dataset["floatingBar"] = "";
  view.addEventListener("resize", placeBar, listening);
  view.addEventListener("scroll", placeBar, listening);
  view.addEventListener("resize", revealCaret, listening);
  area.addEventListener("input", revealCaret, listening);
  document.addEventListener("selectionchange", revealCaret, listening);
  program.addEventListener("click", revealResult, listening);
  placeBar();
  return () => {
    ended.abort();
    delete program.dataset["floatingBar"];
    document.documentElement.removeAttribute("data-keyboard");
  };
}

/** The rectangle of the character with this index in an element's text; null if the text is shorter. */
export function placeOfLetter(element: HTMLElement, index: number): DOMRect | null {
  const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  let offset = index;
  for (let text = texts.nextNode(); text instanceof Text; text = texts.nextNode()) {
    if (offset < text.length) {
      const range = new Range();
      range.setStart(text, offset);
      range.setEnd(text, offset + 1);
      return range.getClientRects()[0] ?? null;
    }
    offset -= text.length;
  }
  return null;
}
