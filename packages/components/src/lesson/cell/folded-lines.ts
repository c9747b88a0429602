import { tokenize } from "@lightcone/cells/patterns";
import type { Mark } from "../../ui/editor.ts";
import type { FoldedImports } from "./listing.tsx";

type Texts = { readonly source: string; readonly original: string };

/**
 * How many lines at the top of a cell are hidden. Lines that the reader has changed, or that have an error, never are. An import
 * that the reader adds further down shows them too, because it may repeat one of them.
 */
export function foldedLinesOf(
  { source, original }: Texts,
  imports: FoldedImports | undefined,
  marks: readonly Mark[],
): number {
  if (imports === undefined || marks.some(({ line }) => line <= imports.lines)) return 0;
  const folded = original.split("\n", imports.lines).join("\n");
  if (!source.startsWith(`${folded}\n`)) return 0;
  const hasNewImport = source !== original && importsIn(source) > importsIn(original);
  return hasNewImport ? 0 : imports.lines;
}

/** It counts the colored keywords, because pasted code may not parse, and the parser may not have loaded. */
const importsIn = (source: string): number =>
  tokenize(source).filter(
    ({ kind, text }, place, all) =>
      kind === "keyword" && text === "import" && all[place + 1]?.text[0] === " ",
  ).length;
