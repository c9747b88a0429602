/** A running presentation: where it is, how it moves, and how it follows the window, the address and live cells. */
import { editorField } from "../../ui/editor.ts";
import { liveEvent } from "../../figures/player/context.ts";
import { addressOf, placeAt } from "./address.ts";
import { isExercise, withCode } from "./exercises.ts";
import { sceneSteps } from "./scene-steps.ts";
import type { Slide } from "./outline.ts";
import { isPresenting } from "../../ui/presenting.ts";
import { sheetsOf } from "./print.ts";
import type { Screen } from "./screen.ts";
import type { SlideTranslator } from "./place.ts";

export type Position = {
  readonly slides: readonly Slide[];
  readonly index: number;
  readonly part: number;
  readonly parts: number;
  readonly isEditing: boolean;
  /** Whether the address named a slide that the lesson does not have. */
  readonly isLost: boolean;
};

export type Show = ReturnType<typeof startShow>;

export const hasCell = ({ blocks }: Slide): boolean => blocks[0]!.matches(".lc-cell, .lc-exercise");

function editingOf(slide: Slide): Slide {
  // The scene of a repair leads to the answer that it runs.
  if (slide.repair) return { ...slide.repair, id: slide.id };
  if (isExercise(slide)) return withCode(slide);
  return { ...slide, view: "edit" };
}

/** The notice of an error boundary has the id of the block that it replaces. */
const isSameBlock = (a: Element, b: Element) => a === b || (a.id !== "" && a.id === b.id);

/** Smaller type than this share of the usual size would not reach the back row. */
export const leastShare = 0.76;

export function startShow(
  screen: Screen,
  readSlides: () => Slide[],
  onChange: (at: Position) => void,
  t: SlideTranslator,
) {
  const { body, lesson } = screen;
  const steps = sceneSteps(body);
  let at: Position = { slides: readSlides(), index: 0, part: 0, parts: 1, isEditing: false, isLost: false };
  let sheets: Element | null = null;
  let frame = 0;
  let isDragging = false;
  function current(): Slide {
    const slide = at.slides[at.index]!;
    return at.isEditing ? editingOf(slide) : slide;
  }

  function layOut(): void {
    if (sheets !== null || !isPresenting()) return;
    const { scrollTop } = body;
    screen.resize({ width: innerWidth, height: innerHeight });
    const parts = screen.divide(current());
    const part = Math.min(at.part, parts.length - 1);
    screen.showPart(parts, part, at.isEditing || innerWidth < 600 ? 1 : leastShare);
    body.scrollTop = scrollTop;
    at = { ...at, part, parts: parts.length };
    const address = addressOf(current().id, part);
    if (location.hash !== address) history.replaceState(history.state, "", address);
    onChange(at);
  }
  function layOutSoon(): void {
    cancelAnimationFrame(frame);
    // Another size would move a slider away from the pointer that drags it.
    if (!isDragging) frame = requestAnimationFrame(layOut);
  }
  function endDrag(): void {
    if (!isDragging) return;
    isDragging = false;
    layOutSoon();
  }
  const sizes = new ResizeObserver(layOutSoon);

  function put(change: Partial<Position>): void {
    at = { ...at, ...change };
    screen.show(current());
    layOut();
    sizes.disconnect();
    for (const block of current().blocks) sizes.observe(block);
  }
  function go(index: number, part = 0, step: "first" | "last" = "first"): void {
    if (at.slides[index] === undefined) return;
    put({ index, part, isEditing: false, isLost: false });
    body.scrollTop = 0;
    steps.start(step);
    if (!document.activeElement?.closest(".lc-slide-bar")) body.focus();
  }
  /** A run can add or remove an output, and an author's save can change anything. */
  function readAgain(): void {
    const slides = readSlides();
    const { id, blocks } = at.slides[at.index]!;
    const same =
      slides.find((slide) => slide.id === id) ??
      slides.find((slide) => isSameBlock(slide.blocks[0]!, blocks[0]!));
    at = { ...at, slides, index: same ? slides.indexOf(same) : Math.min(at.index, slides.length - 1) };
  }
  function toggleEditing(): void {
    if (!hasCell(current())) return;
    readAgain();
    if (at.isEditing) return go(at.index);
    if (current().view !== "exercise") put({ isEditing: true });
    body.scrollTop = 0;
    if (current().view === "exercise") openAnswer();
  }
  function openAnswer(): void {
    const exercise = current().blocks[0]!;
    const field = exercise.querySelector<HTMLElement>(editorField);
    if (field !== null) return field.focus();
    // An editor takes the focus only if the focus is near it.
    const edit = exercise.querySelector<HTMLElement>(".lc-edit")!;
    edit.focus();
    edit.click();
  }
  /** False if the slide has no more in this direction. */
  function scroll(by: 1 | -1): boolean {
    const before = body.scrollTop;
    body.scrollTop += by * 0.8 * body.clientHeight;
    return Math.abs(body.scrollTop - before) > 4;
  }
  function move(by: 1 | -1): void {
    if ((!at.isEditing && steps.move(by)) || scroll(by)) return;
    const step = by > 0 ? "first" : "last";
    if (at.part + by >= 0 && at.part + by < at.parts) return go(at.index, at.part + by, step);
    readAgain();
    go(at.index + by, by > 0 ? 0 : Infinity, step);
  }
  function followAddress(): void {
    if (!isPresenting()) return;
    const place = placeAt(location.hash, at.slides);
    go(place?.index ?? 0, place?.part);
    if (place === null) put({ isLost: true });
  }
  function beforePrint(): void {
    sheets ??= sheetsOf(screen, readSlides(), t);
    document.body.prepend(sheets); // first, so that references inside copied pictures find the copies
  }
  function afterPrint(): void {
    sheets?.remove();
    sheets = null;
    put({});
  }

  const changes = new MutationObserver((records) => {
    // An error boundary may replace a block at any depth.
    const isReplaced = current().blocks.some((block) => !block.isConnected);
    if (!isReplaced && records.every(({ target }) => target !== body)) return;
    readAgain();
    put({});
  });
  changes.observe(body, { childList: true, subtree: true });
  const ended = new AbortController();
  const listeners = {
    pointerdown: ({ target }: Event) => void (isDragging = target instanceof HTMLInputElement),
    pointerup: endDrag,
    pointercancel: endDrag,
    [liveEvent]: steps.deliver,
    resize: layOutSoon,
    hashchange: followAddress,
    beforeprint: beforePrint,
    afterprint: afterPrint,
  };
  for (const [name, listener] of Object.entries(listeners))
    addEventListener(name, listener, { signal: ended.signal });
  body.tabIndex = 0;
  followAddress();

  return {
    go,
    move,
    toggleEditing,
    goToEnd: () => go(at.slides.length - 1),
    end(): void {
      ended.abort();
      changes.disconnect();
      sizes.disconnect();
      cancelAnimationFrame(frame);
      sheets?.remove();
      screen.close();
      body.removeAttribute("tabindex");
      if (isPresenting()) return;
      lesson.querySelector<HTMLElement>(".lc-present")?.focus({ preventScroll: true });
      const linked = location.hash === "" ? null : document.querySelector(":target");
      // An open answer has borrowed the picture of its scene.
      const answer = current().repair?.blocks[0]!.closest("[data-beside]");
      (linked ?? answer ?? current().blocks[0]!).scrollIntoView({ behavior: "instant" });
    },
  };
}
