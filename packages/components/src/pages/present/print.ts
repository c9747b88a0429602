import { isExercise, withCode } from "./exercises.ts";
import type { Slide } from "./outline.ts";
import type { Screen, Size } from "./screen.ts";
import { placeMessage, type SlideTranslator } from "./place.ts";
import { visibleCopy } from "./visible-copy.ts";

/** The size of `@page slide` in `slides.css`. */
const paper: Size = { width: 1280, height: 720 };

/** A copy of every part of every slide, each for one page. Paper cannot scroll, so a part shrinks as far as needed. */
export function sheetsOf(screen: Screen, slides: readonly Slide[], t: SlideTranslator): Element {
  const sheets = Object.assign(document.createElement("div"), { className: "lc-sheets" });
  screen.resize(paper);
  screen.lesson.toggleAttribute("data-paper", true);
  // Paper has no key that opens the code of a long exercise.
  const printed = slides.map((slide) => (isExercise(slide) ? withCode(slide) : slide));
  printed.forEach((slide, index) => {
    screen.show(slide);
    const parts = screen.divide(slide);
    for (const part of parts.keys()) {
      screen.showPart(parts, part, 0.2);
      const sheet = sheets.appendChild(document.createElement("div"));
      sheet.dataset["number"] = t(
        ...placeMessage({ index, slides: slides.length, part, parts: parts.length }),
      );
      sheet.append(visibleCopy(screen.lesson));
    }
  });
  screen.lesson.removeAttribute("data-paper");
  return sheets;
}
