/** By default, scrolls as little as possible. The movement tells the reader where the element is, unless motion is unwelcome. */
export function scrollIntoView(
  element: Element | null | undefined,
  block: "nearest" | "start" = "nearest",
): void {
  const behavior = matchMedia("(prefers-reduced-motion: reduce)").matches ? "instant" : "smooth";
  element?.scrollIntoView({ block, behavior });
}
