/** Keeps the text that a reader types while a workbench loads. The page would take these keys for shortcuts. */
import { isTyping } from "./single-keys.ts";

let typed: string[] = [];

function keep(event: KeyboardEvent): void {
  const { key, repeat, ctrlKey, metaKey } = event;
  const letter = key === "Enter" ? "\n" : key;
  const isShortcut = (ctrlKey || metaKey) && !event.getModifierState("AltGraph");
  if (isShortcut || isTyping(event.target) || (key !== "Backspace" && [...letter].length > 1)) return;
  event.preventDefault();
  event.stopPropagation();
  if (key === "Backspace") typed.pop();
  else if (!repeat) typed.push(letter); // the reader may still hold the key that has opened the workbench
}

export const keepEarlyKeys = (): void => addEventListener("keydown", keep, true);

/** Returns the text, and leaves the next keys to the page. */
export function takeEarlyKeys(): string {
  removeEventListener("keydown", keep, true);
  const text = typed.join("");
  typed = [];
  return text;
}
