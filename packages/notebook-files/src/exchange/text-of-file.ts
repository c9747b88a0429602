import { decodeText, encodingOf } from "@lightcone/lessons/notebook";
import { Refusal } from "./refusal.ts";

/**
 * The text of a file, without a byte order mark and with `\n` at the end of each line. A lesson's check stops at every doubtful
 * character, but an import goes on and reports its guess, because the reader can correct the text afterwards.
 */
export function textOfFile(bytes: Uint8Array, report: (sentence: string) => void): string {
  const encoding = encodingOf(bytes);
  let text = new TextDecoder(encoding).decode(bytes);
  if (text.includes("\0") || text.startsWith("%PDF-"))
    throw new Refusal("is neither text nor a zip. Choose a notebook, a Markdown file or a TypeScript file.");
  const strict = decodeText(bytes, "");
  if (strict.ok) return strict.value;
  if (encoding === "utf-8" && text.includes("\uFFFD") && !isUtf8(bytes)) {
    text = new TextDecoder("windows-1252").decode(bytes);
    report(
      "The file is not in UTF-8, so it was read as Windows-1252. If letters look wrong, save it as UTF-8 and import it again.",
    );
  }
  return text.replace(/\r\n?/g, "\n");
}

function isUtf8(bytes: Uint8Array): boolean {
  try {
    new TextDecoder("utf-8", { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
}
