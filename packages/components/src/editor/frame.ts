/** If an element is in the frame of code beside its result, scrolls to the whole frame and returns true. */
export function showFrameAround(element: Element): boolean {
  const frame = element.closest("[data-beside]");
  frame?.scrollIntoView({ block: "nearest", behavior: "instant" });
  return frame !== null;
}
