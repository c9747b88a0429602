const controls = "a[href], button, input, label, summary, [role=button], [role^=menuitem]";

/** A second click on these controls would undo the first. */
const toggles = [
  "summary, [type=checkbox], [popovertarget]",
  ":is(button, [role=button]):is([aria-expanded], [aria-pressed])",
  "[data-do=play], [data-do=pause], [data-do=view]", // a scene's buttons that change their words
].join(", ");

/** In these parts, a redrawn control has the meaning of the one that it replaces, and readers click quickly on purpose. */
const redrawn = ".lc-scene-time, .monaco-editor";

type Press = {
  readonly control: Element | null;
  readonly isInRedrawn: boolean;
  readonly x: number;
  readonly y: number;
};

/**
 * Discards the rest of a double click, anywhere in the site, if it would do what the reader has not chosen. The first click can move
 * something else under the pointer, as when a deleted row makes room for the next. It can also open a menu, which the second would close.
 */
export function guardDoubleClicks(view: Window): void {
  let last: Press | null = null;
  let isUnintended = false;

  function judge(event: MouseEvent) {
    const press = readPress(event);
    isUnintended = event.detail > 1 && last !== null && !isIntended(press, last, view.document);
    if (!isUnintended) last = press;
  }

  function discard(event: MouseEvent) {
    if (!isUnintended || event.detail < 2) return; // a key clicks without a press
    event.preventDefault();
    event.stopImmediatePropagation();
  }

  view.addEventListener("mousedown", judge, true);
  for (const type of ["mousedown", "click", "dblclick"] as const) view.addEventListener(type, discard, true);
  guardDownloads(view);
}

/** A double click saves each file once. This watches the downloads and not their buttons, because a file may be ready only after both clicks. */
function guardDownloads(view: Window): void {
  const saved = new Set<string>();
  let isRepeated = false;

  function notePress({ isTrusted, detail }: UIEvent) {
    if (!isTrusted) return; // a script starts a download with a click of its own
    isRepeated = detail > 1;
    if (!isRepeated) saved.clear();
  }

  function discardCopy(event: MouseEvent) {
    const link = findControl(event.target);
    if (!(link instanceof HTMLAnchorElement) || !link.hasAttribute("download")) return;
    if (!event.isTrusted) event.stopImmediatePropagation(); // other listeners would take it for a press of the reader
    const file = link.download || link.href;
    if (isRepeated && saved.has(file)) event.preventDefault();
    saved.add(file);
  }

  for (const type of ["mousedown", "click", "keydown"] as const) view.addEventListener(type, notePress, true);
  view.addEventListener("click", discardCopy, true);
}

function isIntended(press: Press, last: Press, page: Document): boolean {
  if (press.control === last.control) return !press.control?.matches(toggles);
  if (press.isInRedrawn && last.isInRedrawn) return true;
  // A touch screen also counts a quick tap on a neighbor, which the reader has aimed at.
  return findControl(page.elementFromPoint(last.x, last.y)) === last.control;
}

const readPress = ({ target, clientX, clientY }: MouseEvent): Press => ({
  control: findControl(target),
  isInRedrawn: target instanceof Element && target.closest(redrawn) !== null,
  x: clientX,
  y: clientY,
});

/** A label counts as its field. */
function findControl(target: EventTarget | null): Element | null {
  const found = target instanceof Element ? target.closest(controls) : null;
  return found instanceof HTMLLabelElement ? found.control : found;
}
