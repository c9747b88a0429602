import { areSingleKeysOn, isTyping } from "../../ui/shortcuts/single-keys.ts";

export type Command =
  | "next"
  | "previous"
  | "first"
  | "last"
  | "edit"
  | "fullScreen"
  | "blank"
  | "notes"
  | "leave";

type Keys = Readonly<Record<string, Command>>;

/** A clicker sends these, and its owner is too far away to move the focus out of a slider or an editor. */
const ofClickers: Keys = { PageDown: "next", PageUp: "previous", F5: "fullScreen" };
const ofMoves: Keys = {
  ArrowRight: "next",
  ArrowDown: "next",
  ArrowLeft: "previous",
  ArrowUp: "previous",
  Home: "first",
  End: "last",
};
const ofLetters: Keys = { e: "edit", f: "fullScreen", b: "blank", ".": "blank", p: "notes" };

/** The command of a key; undefined if the key belongs to the focused element or to the browser. */
export function commandOf(press: KeyboardEvent): Command | undefined {
  const { key, target } = press;
  if (press.ctrlKey || press.metaKey || press.altKey || press.isComposing) return undefined;
  if (!(target instanceof Element) || document.querySelector("dialog[open]")) return undefined;
  if (key in ofClickers) return ofClickers[key];
  if (
    target.closest(
      ".lc-editor, .lc-panel, [role=menu], .lc-menu-button[aria-expanded=true], .lc-filter[open]",
    )
  )
    return undefined;
  if (key === "Escape") return "leave";
  if (isTyping(target) && !target.matches("[type=checkbox]")) return undefined;
  if (key === " ") {
    if (target.closest("button, summary, input, [role=button], [data-event]")) return undefined;
    return press.shiftKey ? "previous" : "next";
  }
  if (key in ofMoves) return target.closest("[data-event]") ? undefined : ofMoves[key];
  return areSingleKeysOn() ? ofLetters[key.toLowerCase()] : undefined;
}
