// @ts-check
/**
 * Changes texts in a rendered page, including React's data in it. Next cuts this data into scripts at any place, and the data contains
 * the length of each long text. React cannot start on a page with a wrong length.
 */

const dataScript = /<script>self\.__next_f\.push\((\[1,".*?"\])\)<\/script>/s;

/**
 * Applies a change to the markup of a page and to each row of its data. The data is in one script afterwards.
 * @param {string} html
 * @param {(text: string) => string} change
 */
export function changePage(html, change) {
  const parts = html.split(dataScript);
  if (parts.length === 1) return change(html);
  const markup = parts.filter((_, i) => i % 2 === 0).map((part) => change(part));
  const data = parts.flatMap((part, i) => (i % 2 === 1 ? [JSON.parse(part)[1]] : [])).join("");
  const json = JSON.stringify([1, changeRows(data, change)]).replaceAll("<", "\\u003c");
  return markup.toSpliced(-1, 0, `<script>self.__next_f.push(${json})</script>`).join("");
}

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
