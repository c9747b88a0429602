/**
 * Keeps an editor usable under an on-screen keyboard. Phones do not shrink the page for a keyboard. They shrink only the
 * visual viewport, and the style sheet cannot see that.
 */
import type { EditorView } from "@codemirror/view";

/** A smaller loss of height comes from a browser's toolbar, not from a keyboard (CSS pixels). */
const leastKeyboardHeight = 100;

/** The space between the caret's line and the edge of the visible part (CSS pixels). */
const gap = 8;

export const isKeyboardOpen = (view: VisualViewport): boolean =>
  view.height * view.scale < innerHeight - leastKeyboardHeight;

/** Scrolls to the caret when the keyboard makes the editor's pane smaller. Returns a function that ends this. */
export function keepCaretInPane(editor: EditorView, pane: HTMLElement): () => void {
  const observer = new ResizeObserver(() => {
    const caret = editor.hasFocus ? editor.coordsAtPos(editor.state.selection.main.head) : null;
    if (caret !== null)
      pane.scrollTop += Math.max(0, caret.bottom + gap - pane.getBoundingClientRect().bottom);
  });
  observer.observe(pane);
  return () => observer.disconnect();
}

/** Holds the cell's bar above the keyboard, and the caret above the bar. Returns a function that ends this. */
export function keepAboveKeyboard(editor: EditorView): () => void {
  const area = editor.contentDOM;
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
    const { empty, head } = editor.state.selection.main;
    if (!editor.hasFocus || !empty) return;
    if (!isKeyboardOpen(view) && !isBarFloating()) return; // the browser does this itself
    const caret = editor.coordsAtPos(head);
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
