/** Changes some lines of a file, and keeps all its other bytes: the encoding, the byte order mark and the ending of each line. */
import { findFencedBlocks } from "@lightcone/base";
import { decodeExport } from "@lightcone/mdx/encodings";
import { encodeText } from "@lightcone/mdx/load";

/** The last line of a file has no ending, and may be empty. */
type Line = { readonly text: string; readonly ending: string };

/** The file with a new text, whose lines end with `\n`. */
export const withText = (bytes: Uint8Array, text: string): Uint8Array =>
  edited(bytes, (lines) => replaced(lines, text.split("\n"), lines[0]!.ending || "\n"))!;

/**
 * The file with new code in a cell; null if the cell is not at this place.
 * @param line the first line of its code, counted from 1
 */
export const withCell = (bytes: Uint8Array, cell: { id: string; line: number }, code: string) =>
  edited(bytes, (lines) => {
    const start = cell.line - 1;
    const opening = lines[start - 1];
    const rest = lines.slice(start - 1).map(({ text }) => text);
    const [block] = findFencedBlocks(rest.join("\n"));
    if (block?.start !== 0 || block.prefix !== "" || !block.isClosed) return null;
    if (!/^\s*ts\s+cell\s/.test(block.info) || !block.info.includes(cell.id)) return null;
    const end = start + block.code.length;

    const texts = code === "" ? [] : code.split("\n");
    const fence = fenceAround(texts, block.marker);
    const fenced = ({ text, ending }: Line) => ({
      text: text.replace(/`+|~+/, (written) => (written.length < fence.length ? fence : written)),
      ending,
    });
    return [
      ...lines.slice(0, start - 1),
      fenced(opening!),
      ...replaced(lines.slice(start, end), texts, opening!.ending),
      fenced(lines[end]!),
      ...lines.slice(end + 1),
    ];
  });

/** A fence must be longer than those in its code. */
function fenceAround(texts: readonly string[], marker: string): string {
  const inner = new RegExp(`^\\s*(${marker}+)`);
  const length = texts.reduce(
    (longest, text) => Math.max(longest, (inner.exec(text)?.[1]!.length ?? 0) + 1),
    marker.length,
  );
  return marker[0]!.repeat(length);
}

/** Lines that stay keep their endings, and the others get the usual one. */
function replaced(old: readonly Line[], texts: readonly string[], usual: string): Line[] {
  const shared = Math.min(old.length, texts.length);
  let head = 0;
  while (head < shared && old[head]!.text === texts[head]) head++;
  let tail = 0;
  while (head + tail < shared && old.at(-1 - tail)!.text === texts.at(-1 - tail)) tail++;
  const between = Map.groupBy(old.slice(head, old.length - tail).reverse(), ({ text }) => text);
  return texts.map((text, place) => {
    const fromEnd = texts.length - place;
    const kept = place < head ? old[place] : fromEnd <= tail ? old.at(-fromEnd) : between.get(text)?.pop();
    return { text, ending: kept?.ending || usual };
  });
}

function edited(
  bytes: Uint8Array,
  edit: (lines: readonly Line[]) => readonly Line[] | null,
): Uint8Array | null {
  const file = decodeExport(bytes)!; // the course has read these bytes
  const pieces = file.text.split(/(\r\n?|\n)/);
  const lines = edit(
    pieces.flatMap((text, place) => (place % 2 === 0 ? [{ text, ending: pieces[place + 1] ?? "" }] : [])),
  );
  return lines === null ? null : encodeText(lines.map(joined).join(""), file);
}

function joined({ text, ending }: Line, place: number, lines: readonly Line[]): string {
  const next = lines[place + 1];
  if (next === undefined) return text;
  // A lone CR and an empty line with LF would be read as one ending.
  return text + (ending === "\r" && next.text === "" && next.ending === "\n" ? "\n" : ending);
}
