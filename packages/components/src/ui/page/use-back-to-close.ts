import { type RefObject, useEffect } from "react";

/** The dialogs that have an entry in the history. Back closes only the last one. */
const stack: HTMLDialogElement[] = [];
let hasClosed = false;

/** Whether the last step in the history has only closed a dialog. It also undoes a change of the address during the dialog. */
export const hasBackClosedDialog = (): boolean => hasClosed;

/** Gives an open dialog an entry in the history, so that the browser's Back closes it instead of leaving the page. */
export function useBackToClose(dialog: RefObject<HTMLDialogElement | null>): void {
  useEffect(() => {
    const element = dialog.current!;
    const address = location.href;
    // Closing may lead to another place in the page, and the browser must not scroll back from there.
    history.scrollRestoration = "manual";
    // A router may wrap `history.pushState`, but this entry is not a route.
    History.prototype.pushState.call(history, history.state, "");
    history.scrollRestoration = "auto";
    stack.push(element);

    // These listeners outlive the dialog, because the browser goes back some time after it has closed.
    const goBack = () => history.back();
    element.addEventListener("close", goBack);
    addEventListener("popstate", function onStep() {
      if (stack.at(-1) !== element) return;
      element.removeEventListener("close", goBack);
      const isBack = location.href === address;
      if (!isBack && element.open) return; // a link within the dialog
      removeEventListener("popstate", onStep);
      stack.pop();
      if (!isBack) return;
      hasClosed = true;
      addEventListener("popstate", () => (hasClosed = false), { once: true });
      setTimeout(() => (history.scrollRestoration = "auto"));
      element.close();
    });
  }, [dialog]);
}
