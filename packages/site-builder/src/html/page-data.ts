/**
 * Changes texts in a rendered page, including React's data in it. Next cuts this data into scripts at any place, and the data contains
 * the length of each long text. React cannot start on a page with a wrong length.
 */
import { nextHasChanged } from "../next-has-changed.ts";

const dataScript = /<script>self\.__next_f\.push\((\[[13],".*?"\])\)<\/script>/s;

/** Applies a change to the markup of a page and to each row of its data. The data ends up in one script, which needs one hash in the policy. */
export function changePage(html: string, change: (text: string) => string): string {
  const parts = html.split(dataScript);
  const markup = parts.filter((_, i) => i % 2 === 0);
  if (markup.length === 1 || markup.some((part) => part.includes("<script>self.__next_f")))
    throw nextHasChanged("React's data in this page has an unknown form", "page-data.ts");
  const data = Buffer.concat(parts.filter((_, i) => i % 2 === 1).map(bytesOf));
  const piece = JSON.stringify([1, changeRows(data, change)]).replaceAll("<", "\\u003c");
  return markup
    .map((part) => change(part))
    .toSpliced(-1, 0, `<script>self.__next_f.push(${piece})</script>`)
    .join("");
}

/** Next writes a piece in Base64, as kind 3, if it is not valid UTF-8 on its own. */
function bytesOf(piece: string): Buffer {
  const [kind, text] = JSON.parse(piece) as [1 | 3, string];
  return Buffer.from(text, kind === 3 ? "base64" : "utf8");
}

/**
 * A row is a line, or `ID:TLENGTH,` and a text of that many bytes. Both numbers are hexadecimal.
 */
function changeRows(bytes: Buffer, change: (text: string) => string): string {
  let changed = "";
  for (let at = 0, end = 0; at < bytes.length; at = end) {
    const [head, id, length = ""] =
      /^([\da-f]+):T([\da-f]+),/.exec(bytes.toString("latin1", at, at + 24)) ?? [];
    if (head === undefined) {
      if (!/^[\da-f]*:(?![A-Za-z][\da-f]+,)/.test(bytes.toString("latin1", at, at + 24)))
        throw nextHasChanged("React's data in this page has an unknown row", "page-data.ts");
      end = bytes.indexOf("\n", at) + 1 || bytes.length;
      changed += change(bytes.toString("utf8", at, end));
    } else {
      end = at + head.length + Number.parseInt(length, 16);
      const text = change(bytes.toString("utf8", at + head.length, end));
      changed += `${id}:T${Buffer.byteLength(text).toString(16)},${text}`;
    }
  }
  return changed;
}
