import type { Slide } from "./outline.ts";
import type { Screen, Size } from "./screen.ts";

/** The size of `@page slide` in `slides.css`. */
const paper: Size = { width: 1280, height: 720 };

/** A copy of every part of every slide, each for one page. Paper cannot scroll, so a part shrinks as far as needed. */
export function sheetsOf(screen: Screen, slides: readonly Slide[]): Element {
  const sheets = Object.assign(document.createElement("div"), { className: "lc-sheets" });
  screen.resize(paper);
  screen.lesson.toggleAttribute("data-paper", true);
  slides.forEach((slide, index) => {
    screen.show(slide);
    const parts = screen.divide(slide);
    for (const part of parts.keys()) {
      screen.showPart(parts, part, 0.2);
      const sheet = sheets.appendChild(document.createElement("div"));
      sheet.dataset["number"] = numberOf(index, slides.length, part, parts.length);
      sheet.append(copyOf(screen.lesson));
    }
  });
  screen.lesson.removeAttribute("data-paper");
  return sheets;
}

export const numberOf = (index: number, slides: number, part: number, parts: number): string =>
  `${index + 1} / ${slides}${parts > 1 ? ` · part ${part + 1} of ${parts}` : ""}`;

/** Leaves out the hidden elements, which are most of the lesson. A missing summary would become "Details". */
function copyOf(node: Node): Node {
  if (!(node instanceof HTMLElement)) return node.cloneNode(true);
  const copy = node.cloneNode() as HTMLElement;
  copy.removeAttribute("name"); // a copied radio button would uncheck its original
  for (const child of node.childNodes)
    if (
      !(child instanceof HTMLElement) ||
      child.matches("summary") ||
      getComputedStyle(child).display !== "none"
    )
      copy.append(copyOf(child));
  if (node.matches(".lc-long > .lc-canvas")) copy.style.marginLeft = `${-node.parentElement!.scrollLeft}px`;
  if (node instanceof HTMLCanvasElement && node.width * node.height > 0)
    (copy as HTMLCanvasElement).getContext("2d")?.drawImage(node, 0, 0);
  return copy;
}
