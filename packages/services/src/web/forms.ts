/** Forms as bodies, in the two encodings of HTML. Their fields are texts. */
import { unsupported } from "../running.ts";
import type { Pair } from "./pairs.ts";
import { URLSearchParams } from "./search-params.ts";
import { percentEncoded } from "./utf8.ts";

export type Form = Iterable<[string, unknown]> & { append(name: string, value: string): void };

const refuseFile = () => unsupported("a file in a form", "Send its content as a text.");
const withCrLf = (text: string) => text.replace(/\r\n?|\n/g, "\r\n");

export function multipartOf(form: Form): { text: string; type: string } {
  const parts = Array.from(form, ([name, value]) => {
    const head = `Content-Disposition: form-data; name="${percentEncoded(withCrLf(name), /["\r\n]/gu)}"`;
    return `\r\n${head}\r\n\r\n${typeof value === "string" ? withCrLf(value) : refuseFile()}\r\n`;
  });
  let boundary = "form-boundary";
  while (parts.some((part) => part.includes(boundary))) boundary += "0";
  return {
    text: ["", ...parts, "--\r\n"].join(`--${boundary}`),
    type: `multipart/form-data; boundary=${boundary}`,
  };
}

export function fieldsIn(text: string, type: string): Pair[] {
  if (/^application\/x-www-form-urlencoded/i.test(type)) return [...new URLSearchParams(text)];
  const notForm = () => new TypeError(`The body is not a valid form. Its content-type is "${type}".`);
  const boundary = /^multipart\/form-data.*boundary="?([^";]+)/i.exec(type)?.[1];
  const parts = boundary === undefined ? [] : `\r\n${text}`.split(`\r\n--${boundary}`).slice(1);
  if (!parts.pop()?.startsWith("--")) throw notForm();
  return parts.map((part) => {
    const [, head = "", value = ""] = /^(.*?)\r\n\r\n(.*)$/s.exec(part) ?? [];
    if (/; *filename\*?=/i.test(head)) refuseFile();
    const name = /; *name="([^"]*)"/i.exec(head)?.[1];
    if (name === undefined) throw notForm();
    return [name.replace(/%(?:22|0D|0A)/g, decodeURIComponent), value];
  });
}
