import { useRef, type MouseEvent } from "react";

/**
 * The buttons of a card replace what is under the pointer, so the second half of a double click would skip a question or
 * follow a link. These handlers, on an element around the card, discard it.
 */
export function useSinglePress() {
  const wasButton = useRef(false);
  function discardSecond(event: MouseEvent) {
    if (event.detail === 1)
      wasButton.current = (event.target as Element).closest(".lc-quiz-bar button") !== null;
    if (event.detail !== 2 || !wasButton.current) return;
    event.preventDefault();
    event.stopPropagation();
  }
  return { onMouseDownCapture: discardSecond, onClickCapture: discardSecond };
}
