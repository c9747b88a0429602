import { monaco } from "./load-monaco.ts";

/** Monaco's names of the editor's colors, and the page's custom properties for them. */
const colors: Readonly<Record<string, string>> = {
  "editor.background": "--code-paper",
  "editor.foreground": "--code-ink",
  "editorLineNumber.foreground": "--code-comment",
  "editorLineNumber.dimmedForeground": "--code-comment",
  "editorLineNumber.activeForeground": "--code-ink",
  "editorIndentGuide.background1": "--rule",
  "editorCursor.foreground": "--accent",
  "editorLink.activeForeground": "--accent",
  focusBorder: "--accent",
  "editorWidget.background": "--paper",
  "editorWidget.foreground": "--ink",
  "editorWidget.border": "--rule",
  "editorHoverWidget.background": "--paper",
  "editorHoverWidget.foreground": "--ink",
  "editorHoverWidget.border": "--rule",
  "editorSuggestWidget.background": "--paper",
  "editorSuggestWidget.foreground": "--ink",
  "editorSuggestWidget.highlightForeground": "--accent",
  "editorSuggestWidget.focusHighlightForeground": "--accent",
  "editorSuggestWidget.selectedBackground": "--rule",
  "editorSuggestWidget.selectedForeground": "--ink",
  "input.background": "--paper",
  "input.foreground": "--ink",
  "editorError.foreground": "--danger",
  "editorWarning.foreground": "--warn",
};

/** Token kinds of Monaco's TypeScript grammar, and the page's custom properties for them. */
const words: Readonly<Record<string, string>> = {
  "": "--code-ink",
  comment: "--code-comment",
  keyword: "--code-keyword",
  string: "--code-string",
  regexp: "--code-string",
  number: "--code-literal",
  function: "--code-function",
  "type.identifier": "--code-type",
  delimiter: "--code-ink",
};

let isFollowing = false;
let appliedTheme = "";

/** Gives all editors the colors of the page around `element`, now and whenever the theme changes. */
export function followTheme(element: HTMLElement): void {
  const probe = element.appendChild(document.createElement("span"));
  probe.style.forcedColorAdjust = "none"; // otherwise the text and its background would get the same forced color
  apply(probe);
  probe.remove();
  if (isFollowing) return;
  isFollowing = true;
  const again = () => {
    const cell = document.querySelector<HTMLElement>(".lc-editor");
    if (cell !== null) followTheme(cell);
  };
  new MutationObserver(again).observe(document.documentElement, { attributeFilter: ["data-theme"] });
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", again);
}

function apply(probe: HTMLElement): void {
  const found = (names: Readonly<Record<string, string>>) =>
    Object.entries(names).flatMap(([name, property]) => {
      const color = colorOf(probe, property);
      return color === null ? [] : [[name, color] as const];
    });
  const all = Object.fromEntries(found(colors));
  const accent = all["editorCursor.foreground"];
  const theme: monaco.editor.IStandaloneThemeData = {
    base: isDark(all["editor.background"]) ? "vs-dark" : "vs",
    inherit: true,
    colors: accent === undefined ? all : { ...all, "editor.selectionBackground": `${accent}33` },
    rules: found(words).map(([token, color]) => ({ token, foreground: color.slice(1) })),
  };
  // Monaco rewrites a style sheet for each definition, and the browser then styles the whole page again.
  if (JSON.stringify(theme) === appliedTheme) return;
  appliedTheme = JSON.stringify(theme);
  monaco.editor.defineTheme("lightcone", theme);
  monaco.editor.setTheme("lightcone");
}

/** The value of a custom property as `#rrggbb`; null if it is missing or cannot be read. */
function colorOf(probe: HTMLElement, property: string): string | null {
  probe.style.color = `var(${property}, transparent)`;
  const channels = /^rgb\((\d+), (\d+), (\d+)\)$/.exec(getComputedStyle(probe).color)?.slice(1);
  return channels === undefined
    ? null
    : `#${channels.map((channel) => Number(channel).toString(16).padStart(2, "0")).join("")}`;
}

const isDark = (color = "#ffffff") =>
  [1, 3, 5].reduce((sum, place) => sum + parseInt(color.slice(place, place + 2), 16), 0) < 3 * 128;
