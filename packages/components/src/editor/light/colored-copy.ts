import { tokenizeLines } from "@lightcone/cells/patterns";

/** Returns a function that draws a source into `copy`, one element per line. It replaces only the lines that have changed. */
export function coloredCopy(copy: HTMLElement): (source: string) => void {
  let drawn: readonly string[] = [];
  return (source) => {
    const lines = tokenizeLines(source);
    const keys = lines.map((line) => JSON.stringify(line));
    const shared = Math.min(keys.length, drawn.length);
    let before = 0;
    let after = 0;
    while (before < shared && keys[before] === drawn[before]) before++;
    while (before + after < shared && keys.at(-1 - after) === drawn.at(-1 - after)) after++;

    const changed = new Range();
    changed.setStart(copy, before);
    changed.setEnd(copy, drawn.length - after);
    changed.deleteContents();
    const fresh = new DocumentFragment();
    for (const line of lines.slice(before, lines.length - after))
      fresh
        .appendChild(span("lc-light-line", ""))
        .append(...line.map(({ kind, text }) => span(`lc-token-${kind}`, text)), "\n");
    changed.insertNode(fresh);
    drawn = keys;
  };
}

export function span(className: string, text: string): HTMLElement {
  const element = document.createElement("span");
  element.className = className;
  element.textContent = text;
  return element;
}
