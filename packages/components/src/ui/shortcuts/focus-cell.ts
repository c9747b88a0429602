/** Moves the focus to a cell's Run button or, if its code is folded, to the control that unfolds it. */
export function focusCell(cell: Element, options?: FocusOptions): void {
  const controls = '[data-do=code][aria-expanded="false"], .lc-behind:not([open]) > summary, .lc-run';
  // The frame's button replaces the summary, except while a prediction covers it. Hidden controls do not take the focus.
  for (const control of cell.querySelectorAll<HTMLElement>(controls)) {
    control.focus(options);
    if (document.activeElement === control) return;
  }
}
