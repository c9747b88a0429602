import { Component, type ReactNode, type RefObject } from "react";
import { type ClickedFigure, takeEarlyClicks } from "./player/early-clicks.ts";

type Props = {
  readonly figure: RefObject<ClickedFigure | null>;
  readonly isLive: boolean;
  /** Whether the live controls get the early clicks. A scene carries them out itself, because each press changes its buttons. */
  readonly repeatsClicks?: boolean;
  readonly children: ReactNode;
};

/**
 * Carries the reader's focus, open details and clicks over from a served figure to the live one, in the same task as the
 * replacement. Only a class can read the page just before React changes it.
 */
export class Handover extends Component<Props> {
  override getSnapshotBeforeUpdate(before: Props): (() => void) | null {
    const { figure, isLive, repeatsClicks } = this.props;
    if (before.isLive || !isLive) return null;
    return rememberUse(figure.current!, repeatsClicks ? takeEarlyClicks(figure.current!) : []);
  }

  override componentDidUpdate(_props: Props, _state: unknown, restore: (() => void) | null): void {
    restore?.();
  }

  override render(): ReactNode {
    return this.props.children;
  }
}

/** Returns a function that applies the reader's use of the figure to its new elements. */
function rememberUse(figure: HTMLElement, clicks: readonly MouseEvent[]): () => void {
  const opened = [...figure.querySelectorAll("details[open]")].map((details) => successorOf(details, figure));
  const clicked = clicks
    .flatMap(({ target }) => (target as Element).closest("button, [data-operation]") ?? [])
    .map((control) => successorOf(control, figure));
  const restoreFocus = rememberFocus(figure);
  return () => {
    for (const details of opened) details()?.setAttribute("open", "");
    restoreFocus?.();
    for (const control of clicked) control()?.dispatchEvent(new MouseEvent("click", { bubbles: true }));
  };
}

function rememberFocus(figure: HTMLElement): (() => void) | null {
  const focused = document.activeElement;
  if (focused === null || !figure.contains(focused)) return null;
  const successor = successorOf(focused, figure);
  return () => {
    if (focused.isConnected) return;
    // The live figure may lack that control, such as the button that repeats a failed download.
    const others = figure.querySelectorAll<HTMLElement>("button, summary, textarea, [tabindex='0']");
    const next = [successor(), ...others].find((control) => {
      control?.focus({ preventScroll: true });
      return control === document.activeElement;
    });
    if (focused instanceof HTMLTextAreaElement && next instanceof HTMLTextAreaElement)
      next.setSelectionRange(focused.selectionStart, focused.selectionEnd);
  };
}

/** Returns a function that finds the element's counterpart: the one with the same name, and the same index among its namesakes. */
function successorOf(element: Element, figure: HTMLElement): () => HTMLElement | undefined {
  const name = nameOf(element);
  const namesakes = () =>
    [...figure.querySelectorAll<HTMLElement>(element.localName)].filter((other) => nameOf(other) === name);
  const index = namesakes().findIndex((other) => other === element);
  return () => namesakes()[index];
}

const nameOf = (element: Element): string | null =>
  element.getAttribute("data-do") ??
  element.getAttribute("data-operation") ??
  element.getAttribute("aria-label") ??
  (element.matches("button") ? element.textContent : element.getAttribute("class"));
