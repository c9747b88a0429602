/** Share links. The part after `#` is `v1.DATA.CHECKSUM`, where DATA is deflated JSON in base64url. */
import { groupDigits } from "@lightcone/base";
import { deflateSync, Inflate, strFromU8, strToU8 } from "fflate";
import { limits } from "./limits.ts";
import { dictionary } from "./link-dictionary.ts";
import { payloadOf, sharedOf } from "./link-payload.ts";
import type { DecodedLink, SharedNotebook } from "./types.ts";

const version = 1;

/** The most bytes of JSON. A character takes up to three, and ids, titles and faults need some too. */
const mostBytes = 4 * limits.characters;

/** The part of a link after `#`. It has no length limit here; `decodeLink` says whether it can be opened. */
export const encodeLink = (shared: SharedNotebook): string =>
  linkOf(strToU8(JSON.stringify(payloadOf(shared))));

/** The checksum comes last. A link then ends with a letter or a digit, which chat programs do not take for punctuation. */
export function linkOf(json: Uint8Array): string {
  const bytes = deflateSync(json, { level: 9, mem: 8, dictionary: strToU8(dictionary) });
  const data = btoa(strFromU8(bytes, true)).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  return `v${version}.${data}.${checksumOf(data)}`;
}

/** Whether a fragment begins like a share link of any version. Other fragments are anchors. */
export const isLink = (fragment: string): boolean => /^v\d+(?:\.|$)/.test(cleaned(fragment.slice(0, 100)));

const askForFile = "Ask the sender for the notebook as a file.";
const messages = {
  foreign: "This address does not contain a notebook. Check that you copied the whole link.",
  long: `This link is too long: the limit is ${groupDigits(limits.link)} characters. ${askForFile}`,
  newer: `This link was made by a newer version of the course. Reload the page to get that version. If that does not help, ask the sender for the notebook as a file.`,
  cut: `This link is incomplete: its end is missing. Copy the whole link, or ask the sender for the notebook as a file.`,
  changed: `This link was damaged on its way. Copy it again, or ask the sender for the notebook as a file.`,
  invalid: (reason: string) => `The notebook in this link cannot be opened, because ${reason}. ${askForFile}`,
};

/** Reads the part of a link after `#`. Never throws, and runs nothing. */
export function decodeLink(fragment: string): DecodedLink {
  const refused = (message: string) => ({ ok: false, message }) as const;
  // Line breaks and percent signs may have made a valid link longer.
  if (fragment.length > 2 * limits.link) return refused(messages.long);
  const text = cleaned(fragment);
  const [, written, data = "", checksum] = /^v(\d+)(?:\.|$)([\w-]*)(?:\.([\da-f]{8}))?/.exec(text) ?? [];
  if (written === undefined || Number(written) < 1) return refused(messages.foreign);
  if (Number(written) > version) return refused(messages.newer);
  if (`v${written}.${data}.${checksum}`.length > limits.link) return refused(messages.long);
  if (checksum === undefined) return refused(messages.cut);
  if (checksum !== checksumOf(data)) return refused(messages.changed);

  let json: unknown;
  try {
    const bytes = inflated(strToU8(atob(data.replaceAll("-", "+").replaceAll("_", "/")), true));
    if (bytes === null)
      return refused(messages.invalid(`it has more than ${groupDigits(limits.characters)} characters`));
    json = JSON.parse(strFromU8(bytes));
  } catch {
    return refused(messages.invalid("its content is not readable"));
  }
  const shared = sharedOf(json);
  return typeof shared === "string" ? refused(messages.invalid(shared)) : { ok: true, value: shared };
}

/** Undoes what chat and mail programs do: percent signs, even twice, dashes for two hyphens, line breaks and quotation marks. */
function cleaned(fragment: string): string {
  const decoded = (text: string) =>
    text.replace(/%([\da-f]{2})/gi, (_, digits: string) => String.fromCharCode(parseInt(digits, 16)));
  return decoded(decoded(fragment))
    .replace(/[–—]|\u00E2\u0080[\u0093\u0094]/g, "--")
    .replace(/[^\w.-]/g, "");
}

/** FNV-1a with 32 bits. It recognizes accidents; anybody can compute it. */
function checksumOf(data: string): string {
  let hash = 0x811c9dc5;
  for (let at = 0; at < data.length; at++) hash = Math.imul(hash ^ data.charCodeAt(at), 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, "0");
}

/** Null if the result is too large. Deflate expands data at most 1,032 times, so each step adds at most one megabyte. */
function inflated(bytes: Uint8Array): Uint8Array | null {
  const step = 1000;
  const result = new Uint8Array(mostBytes);
  let length = 0;
  const stream = new Inflate({ dictionary: strToU8(dictionary) }, (part) => {
    if (length + part.length <= mostBytes) result.set(part, length);
    length += part.length;
  });
  for (let at = 0; at < bytes.length && length <= mostBytes; at += step)
    stream.push(bytes.subarray(at, at + step), at + step >= bytes.length);
  return length <= mostBytes ? result.subarray(0, length) : null;
}
