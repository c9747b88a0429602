const controls = "a[href], button, input, label, summary, [role=button], [role^=menuitem]";

/** In these parts, a redrawn control has the meaning of the one that it replaces, and readers click quickly on purpose. */
const redrawn = ".lc-scene-time, .monaco-editor";

/**
 * A click can move another control under the pointer, as when a deleted row makes room for the next. The rest of a double click
 * would then act on something that the reader has not chosen, so it is discarded, wherever that happens in the site.
 */
export function guardDoubleClicks(view: Window): void {
  let first: { readonly control: Element | null; readonly x: number; readonly y: number } | null = null;

  function guard(event: MouseEvent) {
    const control = findControl(event.target);
    if (event.detail === 1 && event.type === "mousedown")
      first = { control, x: event.clientX, y: event.clientY };
    if (event.detail < 2 || !first?.control || control === null || control === first.control) return;
    if (control.closest(redrawn) && first.control.closest(redrawn)) return;
    // A touch screen also counts a quick tap on a neighbor, which the reader has aimed at.
    if (findControl(view.document.elementFromPoint(first.x, first.y)) === first.control) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  }

  for (const type of ["mousedown", "click"] as const) view.addEventListener(type, guard, true);
}

/** A label counts as its field. */
function findControl(target: EventTarget | null): Element | null {
  const found = target instanceof Element ? target.closest(controls) : null;
  return found instanceof HTMLLabelElement ? found.control : found;
}
