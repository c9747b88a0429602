import { cellMessages, failureMessages } from "@lightcone/base";
import type { ReactNode, RefObject } from "react";
import { flushSync } from "react-dom";
import { useMessages } from "./page/language.tsx";

export type NoticeOptions = {
  /** Says what is missing, in place of the general sentence. */
  readonly message?: ReactNode;
  /** The id of the missing element, so that links to it lead here. */
  readonly anchor?: string;
  /** Other buttons with which the reader can go on. */
  readonly actions?: ReactNode;
  /** Closes the missing dialog. Its notice is a dialog too, because its place in the page may be out of view. */
  readonly onClose?: () => void;
};

type Props = NoticeOptions & {
  readonly ref: RefObject<HTMLDivElement | null>;
  readonly onRetry: () => void;
};

/** What an `ErrorBoundary` shows after a failure. */
export function FailureNotice({ message, anchor, actions, onClose, ref, onRetry }: Props) {
  const t = useMessages(failureMessages);
  const common = useMessages(cellMessages);
  const closeDialog = () => ref.current!.closest("dialog")!.close();
  function retry() {
    const { previousElementSibling: before, parentElement } = ref.current!;
    if (onClose) closeDialog(); // gives the focus back, so that the next dialog can return it too
    flushSync(onRetry);
    if (document.activeElement === document.body)
      focusInside(before ? before.nextElementSibling : parentElement);
  }
  const notice = (
    <div ref={ref} className="lc-notice lc-not-shown" id={anchor} tabIndex={-1} {...t.mark()}>
      <p role="alert">{message ?? t.node("part")}</p>
      <div className="lc-choices">
        <button type="button" className="lc-button" onClick={retry}>
          {t.node("tryAgain")}
        </button>
        {actions}
        {onClose && (
          <button type="button" className="lc-button" onClick={closeDialog}>
            {common.node("close")}
          </button>
        )}
      </div>
    </div>
  );
  if (onClose === undefined) return notice;
  return (
    <dialog
      ref={showModal}
      className="lc-not-loaded-dialog"
      {...t.label("part")}
      onClose={onClose}
      onKeyDown={(event) => event.stopPropagation()}
    >
      {notice}
    </dialog>
  );
}

const showModal = (dialog: HTMLDialogElement | null) => dialog?.showModal();

/** Moves the focus to the first control that takes it. */
function focusInside(part: Element | null): void {
  if (!(part instanceof HTMLElement)) return;
  for (const control of [part, ...part.querySelectorAll<HTMLElement>("a, button, input, select, summary")]) {
    control.focus({ preventScroll: true });
    if (document.activeElement === control) return;
  }
}
