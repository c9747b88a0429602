import { type RefObject, useEffect, useRef } from "react";

/**
 * A choice can remove the control that made it: a lost message has no menu, and a won game has no targets. For a reader
 * with a keyboard, the focus then goes to the drawing or the bar, or from a tool of Inspect to the notes on the change.
 * Returns listeners for the scene.
 */
export function useKeptFocus(figure: RefObject<HTMLElement | null>) {
  const focused = useRef<Element | null>(null);
  const wasInTools = useRef(false);
  useEffect(() => {
    if (focused.current?.isConnected !== false || document.activeElement !== document.body) return;
    const find = (selector: string) => figure.current!.querySelector<HTMLElement>(selector);
    (
      (wasInTools.current ? find(".lc-fork-notes") : null) ??
      find('.lc-scene-targets > [tabindex="0"]') ??
      find("[data-do=reset]") ??
      find("[data-do]")
    )?.focus({
      preventScroll: true,
    });
  });
  return {
    onFocusCapture({ target }: { readonly target: Element }) {
      focused.current = target.matches(":focus-visible") ? target : null;
      wasInTools.current = target.closest(".lc-tools") !== null;
    },
  };
}
