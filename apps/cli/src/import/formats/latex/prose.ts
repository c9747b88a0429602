import { rewrite } from "./syntax.ts";
import { environmentSettings, settings } from "./vocabulary.ts";

/** The words that LaTeX prints. The arguments of a command count as text, unless they are known to be settings. */
export function proseOf(body: string): string {
  const unprinted = [
    ...Object.entries(settings),
    ...Object.entries(environmentSettings)
      .reverse()
      .map(([shape, names]) => [shape, `begin\\{(?:${names})\\*?\\}`] as const),
    ["m", "begin|end|bibitem(?:\\[[^\\]]*\\])?"] as const,
  ];
  return unprinted
    .reduce((text, [shape, names]) => rewrite(text, [names, shape, () => " "]), body)
    .replace(/\\(ss|ae|oe|[oli])\b(?:\{\}| )?/gi, "$1")
    .replace(/\\(?:["'`^~=.]|[cvuHkr]\b) *(?:\{(\w)\}|(\w))|\\[-/]/g, "$1$2")
    .replace(/(?:(?:plus|minus|width|height|depth|to) *)?-?[\d.]+ *(?:pt|em|ex|cm|mm|in|bp|fill?)\b/g, " ")
    .replace(/\\(?:[a-zA-Z@]+|.)/g, " ");
}
