import type { StepMark } from "../ui/editor.ts";

/** Marks a step in a listing, which has an element for each line. Returns a function that ends this. */
export function drawStepBand(lines: Iterable<Element>, { line, lastLine, label }: StepMark): () => void {
  const marked = [...lines].slice(line - 1, lastLine);
  const roomy = marked.find((each) => fitsLabel(roomAfter(each), label));
  const labeled = roomy ?? marked[0];
  labeled?.toggleAttribute("data-is-full", roomy === undefined);
  for (const each of marked) each.setAttribute("data-ran", each === labeled ? label : "");
  return () => {
    for (const each of marked) each.removeAttribute("data-ran");
    labeled?.removeAttribute("data-is-full");
  };
}

function roomAfter(line: Element): number {
  const text = new Range();
  text.selectNodeContents(line);
  return line.getBoundingClientRect().right - text.getBoundingClientRect().right;
}

/** Scrolls a box of code, and nothing around it, if the first marked line is outside it. */
export function scrollToBand(box: Element): void {
  const line = box.querySelector("[data-ran]")?.getBoundingClientRect();
  if (line !== undefined) scrollToLine(box, line);
}

/** The same for a line at this height in the window. */
export function scrollToLine(box: Element, line: Pick<DOMRect, "top" | "bottom">): void {
  const { top, bottom, height } = box.getBoundingClientRect();
  if (line.top < top || line.bottom > bottom) box.scrollTop += line.top - top - height / 5;
}

const pixelsPerLetter = 7;

/** Whether a label fits into the pixels after a line. Otherwise it becomes a small tab on top of the band. */
export const fitsLabel = (room: number, label: string): boolean => room >= pixelsPerLetter * label.length;
