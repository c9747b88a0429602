/** Served code, with the letters that were typed into it before its editor could open. */
export type TypedCode = HTMLElement & { earlyLetters?: string[] };

function noteLetters(): void {
  const note = (event: KeyboardEvent) => {
    const code = (event.target as Element).closest?.("pre")?.closest<TypedCode>("[data-opens=later]");
    const selection = getSelection();
    if (!code || !selection?.isCollapsed || !code.contains(selection.anchorNode)) return;
    if ((event.ctrlKey || event.metaKey) && !event.getModifierState("AltGraph")) return;
    const letter = event.key === "Enter" ? "\n" : event.key;
    if (letter === "Backspace") code.earlyLetters?.pop();
    else if (Array.from(letter).length === 1) (code.earlyLetters ??= []).push(letter);
    else return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  addEventListener("keydown", note, true);
}

/** A script for the head of a page. Without it, the keys after a click into code would be lost until React has started. */
export const earlyTypingScript = `(${String(noteLetters)})()`;
