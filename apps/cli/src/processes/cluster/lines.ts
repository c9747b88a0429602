import type { Readable } from "node:stream";

/**
 * Passes on each line of a stream. Unlike `node:readline`, it never holds much more than `limit` characters: a longer
 * line comes in pieces that are not whole. Returns a function that takes the text after the last newline.
 */
export function readLines(
  stream: Readable,
  limit: number,
  onLine: (line: string, isWhole: boolean) => void,
): () => string {
  let rest = "";
  const takeRest = () => {
    const taken = rest;
    rest = "";
    return taken;
  };
  stream.setEncoding("utf8").on("data", (chunk: string) => {
    const lines = chunk.split("\n");
    lines[0] = rest + lines[0]!;
    rest = lines.pop()!;
    for (const line of lines) onLine(line, true);
    if (rest.length > limit) onLine(takeRest(), false);
  });
  return takeRest;
}
