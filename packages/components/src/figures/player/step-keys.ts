import type { KeyboardEvent } from "react";

/** The button that an arrow key presses while the focus is among a scene's steps. */
export function buttonOfKey({ key, altKey, ctrlKey, metaKey, shiftKey }: KeyboardEvent) {
  if (altKey || ctrlKey || metaKey || shiftKey) return undefined;
  return ({ ArrowLeft: "back", ArrowRight: "next" } as const)[key];
}
