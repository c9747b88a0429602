/** Finds the ways in which LaTeX leaves out or masks something that Pandoc keeps. */
import { commandsIn } from "./syntax.ts";

const white = String.raw`(?:white|1(?:\.0*)?(?:[, ]+1(?:\.0*)?){2}|255[, ]+255[, ]+255|F{6}|0, *0, *0, *0)`;

const inBody = {
  "step 0 of a slide": /\\(?:item|begin\{\w+\}(?:\[[^\]]*\]|\{[^{}]*\})*)\s*<(?:[^<>\n]*[:|])?0[>|]/,
  "a frame that shows only some of its steps": /\\begin\{frame\}\s*<(?!1?->|\+->)/,
  "a blank made with \\phantom": /\\(?:underline|boxed|fbox)\s*\{\s*\\h?phantom/,
  "a picture's option page or clip": /\\includegraphics(?:\*|[^[{]*\[[^\]]*\b(?:page|clip)\b)/,
};

const anywhere = {
  "a listing's choice of lines":
    /\\(?:lstset|lstdefinestyle|fvset|setminted|begin\{(?:lstlisting|minted|Verbatim)\}\s*\[)[^\]\\]*\b(?:firstline|lastline|linerange)\b/,
  "an invisible comment of a listing": /\b(?:more)?(?:comment|delim)\s*=\s*\**\[i/,
  "the option ignorenonframetext": /\bignorenonframetext\b/,
};

/** `definitions` has the preamble and the author's style files. `withListings` puts verbatim text back. */
export function disguisesIn(
  body: string,
  definitions: string,
  withListings: (text: string) => string,
): string[] {
  const whole = `${definitions}\n${body}`;
  const matching = (patterns: Record<string, RegExp>, text: string) =>
    Object.keys(patterns).filter((name) => patterns[name]!.test(text));
  const hidingColumns = commandsIn(whole, "newcolumntype", "mom").filter(({ values: [, , column = ""] }) =>
    /setbox|lrbox|phantom|gobble|collectcell/.test(column),
  );
  return [
    ...(hasWhiteText(body, whole) ? ["white text"] : []),
    ...matching(inBody, body),
    ...matching(anywhere, withListings(whole)),
    ...hidingColumns.map(({ values: [name] }) => `the column type ${name}`),
    ...commandsIn(whole, "includeonly[a-z]*", "g").map(({ start, end }) => whole.slice(start, end)),
  ];
}

function hasWhiteText(body: string, definitions: string): boolean {
  const names = new Set<string>();
  const isWhite = (color = "", model = "") =>
    names.has(color.trim()) ||
    new RegExp(`^${model === "gray" ? "1(?:\\.0*)?" : white}$`, "i").test(color.trim());
  for (const { name, values } of commandsIn(definitions, "definecolor|colorlet", "mmg")) {
    const [defined = "", first, second] = values;
    if (name === "colorlet" ? isWhite(first) : isWhite(second, first)) names.add(defined.trim());
  }
  return commandsIn(body, "(?:text)?color", "om").some(({ values: [model, color] }) => isWhite(color, model));
}
