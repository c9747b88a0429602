/**
 * Puts one slide on the screen. The lesson's elements stay in place, so cells keep their state: attributes hide the
 * others, and a transform enlarges the rest, including the labels of pictures.
 */
import { keepsCode, type Slide } from "./outline.ts";
import { partsOf } from "./parts.ts";
import { footnoteMarksIn, footnotesOf } from "./footnotes.ts";

export type Size = { readonly width: number; readonly height: number };

/** A slide before it is enlarged (CSS pixels). A diagram of 720 pixels fits between its margins. */
const base: Size = { width: 768, height: 432 };

/** A slide may shrink to this share of its size before it is divided. */
const leastUndivided = { automatic: 0.92, byAuthor: 0.76 };

export type Screen = ReturnType<typeof openScreen>;

/** `title` is an empty element in the lesson. */
export function openScreen(lesson: HTMLElement, title: HTMLElement) {
  const body = lesson.querySelector<HTMLElement>(".prose")!;
  const root = document.documentElement;
  const always = marks();
  const ofSlide = marks();
  const ofPart = marks();
  const ofInputs = marks();
  let shown: Slide | null = null;
  always.set(root, "data-presenting");
  always.set(lesson, "data-screen");
  // A hidden picture would never load, and so be missing on paper.
  for (const image of body.querySelectorAll("img")) image.loading = "eager";
  const shrinkTo = (share: number) => lesson.style.setProperty("--fit", share.toFixed(2));

  function reveal(block: Element, { set }: ReturnType<typeof marks>): void {
    set(block, "data-on-slide");
    for (const outer of around(block, lesson).slice(1)) {
      set(outer, "data-around-slide");
      if (outer.matches("details") && !block.matches("summary")) set(outer, "open");
    }
  }
  /** Shows the footnotes whose marks are on the screen. */
  function revealFootnotes(): Element[] {
    const visible = footnoteMarksIn([title, ...(shown?.blocks ?? [])]).filter((mark) =>
      mark.checkVisibility(),
    );
    const footnotes = footnotesOf(visible);
    for (const [item, number] of footnotes) {
      reveal(item, ofPart);
      ofPart.set(item, "value", number);
    }
    return [...footnotes.keys()];
  }
  /** False if the content still overflows at the share `least`. */
  function shrinkToFit(least: number): boolean {
    const boxes = [
      body,
      ...body.querySelectorAll(
        "[data-on-slide].lc-table, [data-on-slide] :is(.lc-table, pre[data-language], div:has(> svg[id^=mermaid]))",
      ),
      ...body.querySelectorAll("[data-on-slide].lc-exercise .lc-code"),
    ];
    for (let share = 1; share > least - 0.01; share -= 0.04) {
      shrinkTo(share);
      if (!boxes.some(overflows)) return true;
    }
    return false;
  }

  return {
    lesson,
    body,
    /** `zoom` shows the same layout at another size. */
    resize({ width, height }: Size, zoom = 1): void {
      const scale = Math.max(1, Math.min(width / base.width, height / base.height));
      root.style.setProperty("--slide-scale", String(scale * zoom));
      root.style.setProperty("--slide-width", `${width / scale}px`);
      root.style.setProperty("--slide-height", `${height / scale}px`);
    },
    show(slide: Slide): void {
      shown = slide;
      ofInputs.clear();
      ofSlide.clear();
      ofSlide.set(lesson, "data-view", slide.view);
      if (keepsCode(slide)) ofSlide.set(lesson, "data-with-code");
      title.replaceChildren(...titleOf(slide));
      for (const block of slide.blocks) {
        reveal(block, ofSlide);
        const folded = block.matches("details") ? block : block.querySelector(":scope > details");
        if (folded && (block.matches(".lc-finding") || slide.view === "answer" || slide.view === "edit"))
          ofSlide.set(folded, "open");
      }
    },
    divide({ view, blocks }: Slide): Element[][] {
      ofPart.clear();
      shrinkTo(1);
      if (view === "edit" || view === "exercise" || view === "title" || view === "question")
        return [[...blocks]];
      const isByAuthor = view === "text" && blocks[0]!.closest("[data-slide]") !== null;
      const room =
        body.getBoundingClientRect().height / leastUndivided[isByAuthor ? "byAuthor" : "automatic"];
      const forFootnotes = revealFootnotes().reduce(
        (sum, item) => sum + item.getBoundingClientRect().height,
        0,
      );
      return partsOf(blocks, room - Math.min(forFootnotes, room / 3));
    },
    /** Shrinks the part until it fits, but not below the share `least`. The rest scrolls. */
    showPart(parts: readonly Element[][], part: number, least: number): void {
      ofPart.clear();
      const needed = new Set(parts[part]!.flatMap((piece) => around(piece, lesson)));
      for (const piece of parts.flat()) {
        const outermost = around(piece, lesson).findLast((element) => !needed.has(element));
        if (outermost) ofPart.set(outermost, "data-other-part");
      }
      revealFootnotes();
      const { view, inputs } = shown!;
      const lent = view === "edit" ? [] : inputs;
      for (const group of lent) reveal(group, ofInputs);
      // Borrowed inputs give way to a large output, unless they are in use.
      if (lent.length > 0 && view === "output" && !lent.some((group) => group.matches(":focus-within"))) {
        if (shrinkToFit(Math.max(least, leastUndivided.automatic))) return;
        ofInputs.clear();
      }
      shrinkToFit(least);
    },
    close(): void {
      for (const each of [ofInputs, ofPart, ofSlide, always]) each.clear();
    },
  };
}

const overflows = (box: Element) =>
  box.scrollHeight > box.clientHeight + 1 || box.scrollWidth > box.clientWidth + 1;

/** The title follows the heading of the section that the slide opens, and does not repeat it. */
function titleOf({ title, opens }: Slide): Element[] {
  const wordsOf = (element: Element | null | undefined) =>
    element?.textContent.trim().toLowerCase().replace(/s$/, "");
  const name = titleParts(title, "lc-slide-name");
  if (opens === undefined || wordsOf(opens.heading) === wordsOf(title)) return name;
  const kind = name[0]?.querySelector(".lc-kind");
  if (wordsOf(kind) === wordsOf(opens.heading)) kind?.remove();
  return [...titleParts(opens.heading, "lc-slide-section"), ...name];
}

function titleParts(source: Element | null, className: string): Element[] {
  if (!source) return [];
  const part = Object.assign(document.createElement("span"), { className });
  part.append(...source.cloneNode(true).childNodes);
  return [part];
}

/** An element and its ancestors inside `limit`, from the inside out. */
function around(element: Element | null, limit: Element): Element[] {
  return element === null || element === limit ? [] : [element, ...around(element.parentElement, limit)];
}

/** Attributes that can be taken back. */
function marks() {
  const added: [Element, string][] = [];
  return {
    set(element: Element, name: string, value = ""): void {
      if (element.hasAttribute(name)) return;
      element.setAttribute(name, value);
      added.push([element, name]);
    },
    clear(): void {
      for (const [element, name] of added.splice(0)) element.removeAttribute(name);
    },
  };
}
