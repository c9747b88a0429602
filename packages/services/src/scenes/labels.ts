/** The labels of messages, which show the values that were read and written. Saved plays name messages by them. */
import { cutText, type Phrase, phrase } from "@lightcone/base";
import { withPhrases } from "@lightcone/simulation/parts";
import { labelOf as usualLabelOf } from "../appearance.ts";
import type { Answer, Call } from "../calls.ts";
import { byteLengthOf } from "../web/utf8.ts";
import { parsedBody } from "./bodies.ts";

type Reply = { readonly type: "Reply"; readonly outcome: string; readonly result: unknown };

/** The text never follows the catalog, which anyone may reword. Only a label with words of ours has a phrase. */
type Label = { readonly text: string; readonly phrase?: Phrase };

const LONGEST_VALUE = 36;

/** The label of a longer text is its size, because its beginning says little. */
const LONGEST_TEXT = 200;

export function shortened(text: string, most: number): string {
  if (text.length <= most) return text;
  // An emoji has two code units, and must not lose its second one.
  const start = text.slice(0, most - 1).replace(/[\ud800-\udbff]$/, "");
  return cutText(text, start.trimEnd().length);
}

function sizeOf(body: string): Label {
  const bytes = byteLengthOf(body);
  const size = (count: number, unit: string, key: "bytes" | "kilobytes" | "megabytes") => ({
    text: `${count} ${unit}`,
    phrase: phrase(key, { count }),
  });
  if (bytes < 1_000) return size(bytes, "bytes", "bytes");
  if (bytes < 999_500) return size(Math.round(bytes / 1_000), "kB", "kilobytes");
  return size(Math.round(bytes / 100_000) / 10, "MB", "megabytes");
}

/** JSON as a programmer writes it. It is not parsed, because that would round long numbers. */
const dataText = (json: string): string =>
  json.replace(/"(\w+)"\s*:|"(?:[^"\\]|\\.)*"|[,:]|\s+/g, (token, key?: string) => {
    if (key !== undefined) return `${key}: `;
    return token === "," || token === ":" ? `${token} ` : token.trim();
  });

/** A body in few words: its value, or its size if it is long. Only a size has a phrase. */
export function summaryOf(body: string, most = LONGEST_VALUE): Label {
  const value = parsedBody(body);
  const isText = typeof value === "string";
  const text = isText ? value || '""' : dataText(body);
  return text.length > (isText ? LONGEST_TEXT : most) ? sizeOf(body) : { text: shortened(text, most) };
}

/** The result for a client as a body. Undefined if there is none. */
export const bodyOfResult = (result: unknown): string | undefined =>
  result == null || result === "" ? undefined : JSON.stringify(result);

export function labelOf(message: Call | Answer): Label {
  const isSuccess = message.type === "Answer" && message.status < 300;
  if (!message.body) return { text: isSuccess ? "OK" : usualLabelOf(message) };
  const summary = summaryOf(message.body);
  if (isSuccess) return summary;
  const name = message.type === "Call" ? message.request : message.status;
  const { text, phrase: value } = summary;
  return { text: `${name}: ${text}`, ...(value && { phrase: phrase("namedValue", { name, value }) }) };
}

function replyLabelOf({ outcome, result }: Reply): Label {
  const body = bodyOfResult(result);
  const summary =
    body === undefined ? { text: "empty answer", phrase: phrase("emptyLabel") } : summaryOf(body);
  const { text } = summary;
  if (outcome === "ok" || /^\w*Error\b/.test(text)) return summary;
  return { text: `error: ${text}`, phrase: phrase("errorLabel", { text: summary.phrase ?? text }) };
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
  label: withPhrases((message: Call | Answer | Reply) => {
    const { text, phrase: own } = message.type === "Reply" ? replyLabelOf(message) : labelOf(message);
    return { text, ...(own && { phrases: [own] }) };
  }),
});
