/** The labels of messages, which show the values that were read and written. Saved plays name messages by them. */
import { cutText } from "@lightcone/base";
import { labelOf as usualLabelOf } from "../appearance.ts";
import type { Answer, Call } from "../calls.ts";
import { byteLengthOf } from "../web/utf8.ts";
import { parsedBody } from "./bodies.ts";

type Reply = { readonly type: "Reply"; readonly outcome: string; readonly result: unknown };

const LONGEST_VALUE = 36;

/** The label of a longer text is its size, because its beginning says little. */
const LONGEST_TEXT = 200;

export function shortened(text: string, most: number): string {
  if (text.length <= most) return text;
  // An emoji has two code units, and must not lose its second one.
  const start = text.slice(0, most - 1).replace(/[\ud800-\udbff]$/, "");
  return cutText(text, start.trimEnd().length);
}

function sizeOf(body: string): string {
  const bytes = byteLengthOf(body);
  if (bytes < 1_000) return `${bytes} bytes`;
  return bytes < 999_500 ? `${Math.round(bytes / 1_000)} kB` : `${Math.round(bytes / 100_000) / 10} MB`;
}

/** JSON as a programmer writes it. It is not parsed, because that would round long numbers. */
const dataText = (json: string): string =>
  json.replace(/"(\w+)"\s*:|"(?:[^"\\]|\\.)*"|[,:]|\s+/g, (token, key?: string) => {
    if (key !== undefined) return `${key}: `;
    return token === "," || token === ":" ? `${token} ` : token.trim();
  });

/** A body in few words: its value, or its size if it is long. */
export function summaryOf(
  body: string,
  most = LONGEST_VALUE,
): { readonly words: string; readonly isSize: boolean } {
  const value = parsedBody(body);
  const isText = typeof value === "string";
  const text = isText ? value || '""' : dataText(body);
  return text.length > (isText ? LONGEST_TEXT : most)
    ? { words: sizeOf(body), isSize: true }
    : { words: shortened(text, most), isSize: false };
}

/** The result for a client as a body. Undefined if there is none. */
export const bodyOfResult = (result: unknown): string | undefined =>
  result == null || result === "" ? undefined : JSON.stringify(result);

export function labelOf(message: Call | Answer): string {
  const isSuccess = message.type === "Answer" && message.status < 300;
  if (!message.body) return isSuccess ? "OK" : usualLabelOf(message);
  const { words } = summaryOf(message.body);
  return isSuccess ? words : `${message.type === "Call" ? message.request : message.status}: ${words}`;
}

function replyLabelOf({ outcome, result }: Reply): string {
  const body = bodyOfResult(result);
  const words = body === undefined ? "empty answer" : summaryOf(body).words;
  return outcome === "ok" || /^\w*Error\b/.test(words) ? words : `error: ${words}`;
}

/**
 * The labels belong to the protocol, so that they remain where the `label` of a scene returns undefined. A protocol labels
 * only the messages that it handles, so it gets a handler for replies, although no node receives one.
 */
export const withLabels = <Protocol extends { readonly onMessage: object }>(
  protocol: Protocol,
): Protocol => ({
  ...protocol,
  onMessage: { ...protocol.onMessage, Reply: (state: unknown) => [state] },
  label: (message: Call | Answer | Reply) =>
    message.type === "Reply" ? replyLabelOf(message) : labelOf(message),
});
