import { posix } from "node:path";
import { mapMarkdown } from "@lightcone/base";
import { reserved } from "./placeholders.ts";

/** Finds the line of a piece of the text. If a piece is asked for again, the answer is its next occurrence. */
export function lineFinder(text: string): (source: string) => number {
  const prose = mapMarkdown(text, {
    dialect: "markdown",
    block: (source, { prefix, marker, info, isClosed }) =>
      !isClosed || /^(?:\{|ad-|mdx-)/.test(info) ? source : (prefix + marker + info).padEnd(source.length),
  });
  const lineAt = new Uint32Array(text.length + 1).fill(1);
  for (let at = 0; at < text.length; at++) lineAt[at + 1] = lineAt[at]! + +(text[at] === "\n");

  function offsetsOf(piece: string): number[] {
    const all: number[] = [];
    for (let at = prose.indexOf(piece); piece !== "" && at >= 0; at = prose.indexOf(piece, at + 1))
      all.push(at);
    // The name of a page is often also a word of the text, so occurrences as an address come first.
    const addresses = all.filter((at) => ["[[", "](", '="'].includes(prose.slice(at - 2, at)));
    const name = /^\[@([\w:-]+)/.exec(piece)?.[1] ?? posix.basename(piece); // a citation may come from \cite
    return [addresses, all].find(({ length }) => length > 0) ?? [Math.max(0, text.indexOf(name))];
  }

  const remaining = new Map<string, number[]>();
  return (source) => {
    const piece = source.trim().split("\n")[0]!.split(reserved)[0]!;
    const offsets = remaining.get(piece) ?? offsetsOf(piece).reverse();
    remaining.set(piece, offsets);
    return lineAt[offsets.length > 1 ? offsets.pop()! : offsets[0]!]!;
  };
}
