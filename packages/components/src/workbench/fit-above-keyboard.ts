import { isKeyboardOpen } from "../editor/light/above-keyboard.ts";

/** Fits a workbench into the part of the screen that an on-screen keyboard leaves. Returns a function that ends this. */
export function fitAboveKeyboard(workbench: HTMLElement): () => void {
  const view = visualViewport;
  if (view === null) return () => {};
  const fit = () => {
    workbench.toggleAttribute("data-above-keyboard", isKeyboardOpen(view));
    workbench.style.top = isKeyboardOpen(view) ? `${view.offsetTop}px` : "";
    workbench.style.height = isKeyboardOpen(view) ? `${view.height}px` : "";
  };
  const ended = new AbortController();
  view.addEventListener("resize", fit, { signal: ended.signal });
  view.addEventListener("scroll", fit, { signal: ended.signal });
  return () => ended.abort();
}
