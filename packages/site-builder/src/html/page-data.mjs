// @ts-check
/**
 * Changes texts in a rendered page, including React's data in it. Next cuts this data into scripts at any place, and the data contains
 * the length of each long text. React cannot start on a page with a wrong length.
 */
import { pause } from "./parser-pauses.mjs";

/** A piece of the data, as Next writes it or as `withDataInParts` does. */
const dataScript =
  /<script(?:>self\.__next_f\.push\(\[1,| type="application\/json" data-part>)(".*?")(?:\]\))?<\/script>/s;

/**
 * Applies a change to the markup of a page and to each row of its data.
 * @param {string} html
 * @param {(text: string) => string} change
 */
export function changePage(html, change) {
  const { markup, data } = readPage(html);
  if (data === null) return change(html);
  const write = html.includes("<script>self.__next_f.push([1,") ? asOneScript : asParts;
  return markup
    .map((part) => change(part))
    .toSpliced(-1, 0, write(changeRows(data, change)))
    .join("");
}

/**
 * Turns the data of a page into short blocks of JSON, which `instrumentation-client.ts` passes to Next. A browser reads and runs a
 * script in one task, and the data of a lesson can have 500 kB. Blocks of JSON need no hashes in the page's policy.
 * @param {string} html
 */
export function withDataInParts(html) {
  const { markup, data } = readPage(html);
  return data === null ? html : markup.toSpliced(-1, 0, asParts(data)).join("");
}

/** @param {string} html @returns {{ markup: string[], data: string | null }} */
function readPage(html) {
  const parts = withoutPauses(html).split(dataScript);
  const data = parts.flatMap((part, i) => (i % 2 === 1 ? [JSON.parse(part)] : []));
  return { markup: parts.filter((_, i) => i % 2 === 0), data: data.length === 0 ? null : data.join("") };
}

/** Removes the pauses that `asParts` has written. @param {string} html */
const withoutPauses = (html) => html.replaceAll(`"</script>${pause}`, '"</script>');

/** @param {string} text */
const quoted = (text) => JSON.stringify(text).replaceAll("<", "\\u003c");

/** @param {string} data */
const asOneScript = (data) => `<script>self.__next_f.push([1,${quoted(data)}])</script>`;

/**
 * The first part is short, because React's code for it runs for the first time. The flag `u` keeps both halves of a surrogate pair in
 * one part.
 * @param {string} data
 */
const asParts = (data) =>
  (data.match(/^[^]{1,4000}|[^]{1,20000}/gu) ?? [])
    .map((part) => `<script type="application/json" data-part>${quoted(part)}</script>${pause}`)
    .join("");

/**
 * A row is a line, or `ID:TLENGTH,` and a text of that many bytes. Both numbers are hexadecimal.
 * @param {string} data
 * @param {(text: string) => string} change
 */
function changeRows(data, change) {
  const bytes = Buffer.from(data);
  let changed = "";
  for (let at = 0, end = 0; at < bytes.length; at = end) {
    const [head, id, length = ""] =
      /^([\da-f]+):T([\da-f]+),/.exec(bytes.toString("latin1", at, at + 24)) ?? [];
    if (head === undefined) {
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
