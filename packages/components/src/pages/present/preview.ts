/** Fills the presenter's window: the notes of the audience's slide, and the next slide in small. */
import type { Report } from "./link.ts";
import type { Slide } from "./outline.ts";
import type { Screen } from "./screen.ts";
import { leastShare } from "./show.ts";
import { footnoteMarksIn, footnotesOf } from "./footnotes.ts";

/** The places in the window. React leaves the one for the notes empty. */
export type Places = { readonly notes: HTMLElement; readonly next: HTMLElement };

export type Preview = ReturnType<typeof startPreview>;

export function startPreview(
  screen: Screen,
  readSlides: () => Slide[],
  places: Places,
  privateLabel: string,
) {
  const { lesson, body } = screen;
  let report: Report | null = null;
  let frame = 0;

  function update(): void {
    const slides = readSlides();
    // A run in the other window can add a slide that this page lacks.
    const found = slides.findIndex(({ id }) => id === report?.id);
    const index = found < 0 && report !== null ? Math.min(report.index, slides.length - 1) : found;
    showNotes(slides[index]?.notes ?? []);
    const isLastPart = report === null || report.part + 1 === report.parts;
    const next = report === null ? undefined : slides[isLastPart ? index + 1 : index];
    lesson.toggleAttribute("data-no-preview", next === undefined);
    if (report === null || next === undefined) return;
    const { size } = report;
    const { left, top, width, height } = places.next.getBoundingClientRect();
    const zoom = Math.min(width / size.width, height / size.height);
    lesson.style.translate = `${left + (width - zoom * size.width) / 2}px ${top + (height - zoom * size.height) / 2}px`;
    screen.resize(size, zoom);
    screen.show(next);
    const parts = screen.divide(next);
    screen.showPart(parts, isLastPart ? 0 : Math.min(report.part + 1, parts.length - 1), leastShare);
  }
  function showNotes(notes: readonly Element[]): void {
    const copies = [...notes, ...footnoteListsOf(notes)].map((note) => copyOf(note, privateLabel));
    const shown = places.notes.children;
    if (copies.length === shown.length && copies.every((copy, place) => copy.isEqualNode(shown[place]!)))
      return;
    places.notes.replaceChildren(...copies);
    places.notes.scrollTop = 0;
  }
  function updateSoon(): void {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(update);
  }
  // Scenes come to life after the page has loaded, and an author's save can change any text.
  const changes = new MutationObserver(updateSoon);
  changes.observe(body, { childList: true, characterData: true, subtree: true });
  const sizes = new ResizeObserver(updateSoon);
  sizes.observe(places.next);
  lesson.inert = true;

  return {
    show(next: Report | null): void {
      report = next;
      update();
    },
    end(): void {
      changes.disconnect();
      sizes.disconnect();
      cancelAnimationFrame(frame);
      screen.close();
      lesson.inert = false;
      lesson.style.translate = "";
      lesson.removeAttribute("data-no-preview");
    },
  };
}

const footnoteListsOf = (notes: readonly Element[]): Element[] =>
  [...footnotesOf(footnoteMarksIn(notes))].map(([item, number]) => {
    const list = Object.assign(document.createElement("ol"), { start: Number(number) });
    list.appendChild(document.createElement("li")).append(...item.cloneNode(true).childNodes);
    return list;
  });

/** A link would lead this window away from the slides. */
function copyOf(note: Element, privateLabel: string): Element {
  const copy = note.cloneNode(true) as Element;
  if (note.matches("[data-slide=notes]")) {
    copy.classList.add("lc-private-note");
    copy.setAttribute("data-label", privateLabel);
  }
  if (note.matches(".lc-outcome")) for (const name of ["open", "data-is-prose"]) copy.setAttribute(name, "");
  for (const aside of copy.querySelectorAll(".lc-sidenote, [popover], [data-footnote-backref]"))
    aside.remove();
  for (const link of copy.querySelectorAll("a")) link.removeAttribute("href");
  for (const element of [copy, ...copy.querySelectorAll(":not(svg, svg *)")])
    for (const name of ["id", "data-slide"]) element.removeAttribute(name);
  return copy;
}
