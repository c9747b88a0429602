/** Reads and writes the lines of the protocol without rounding their numbers. */
import { printable } from "@lightcone/histories/examine";
import { LosslessNumber, parse, stringify } from "lossless-json";
import { z } from "zod";
import type { Message } from "../message.ts";

const envelope = z.object({ src: z.string(), dest: z.string(), body: z.object({}) });

/** Much deeper values would overflow the stack when they are compared or written. */
const maxDepth = 500;

export const toJson = (value: unknown): string => stringify(value) ?? "null";

/** A program's output in one of our sentences. */
export const quoted = (text: string): string => printable(text, 300);

/** The first mistake that a schema has found. */
export function mistakeIn({ issues: [issue] }: z.ZodError): string {
  const text = issue!.message
    .replace("Invalid input: ", "")
    .replace("number, received LosslessNumber", "a whole number below 2^53, without a decimal point");
  if (issue!.path.length === 0) return text;
  const field = `the field "${quoted(issue!.path.join("."))}"`;
  return text.endsWith("received undefined") ? `${field} is missing` : `${field} is wrong (${text})`;
}

/** The message on a line, or a clause that says what the line is instead. */
export function readMessage(line: string): Message | string {
  let value: unknown;
  try {
    value = /\d{16}|\d\.\d/.test(line) ? parseExactly(line) : JSON.parse(line);
  } catch {
    return `a line that is not JSON: ${quoted(line)}\n${adviceOn(line)}`;
  }
  if (line.length > 2 * maxDepth && isDeeperThan(maxDepth, value))
    return `JSON that is nested more than ${maxDepth} levels deep. Send flatter messages.`;
  const { error } = envelope.safeParse(value);
  if (error === undefined) return value as Message;
  return `JSON that is not a message: ${quoted(line)}\nA message has "src", "dest" and "body", but here ${mistakeIn(error)}. Write logs to the standard error.`;
}

const isDeeperThan = (depth: number, value: unknown): boolean =>
  typeof value === "object" &&
  value !== null &&
  (depth === 0 || Object.values(value).some((part) => isDeeperThan(depth - 1, part)));

/** A number that `toJson` writes with exactly these digits. */
export const exactNumber = (text: string): number | LosslessNumber =>
  String(Number(text)) === text ? Number(text) : new LosslessNumber(text);

const parseExactly = (line: string) =>
  parse(line, null, {
    parseNumber: exactNumber,
    onDuplicateKey: ({ newValue }) => newValue,
  });

function adviceOn(line: string): string {
  if (line.includes("\0")) return "The output looks like UTF-16. Write it in UTF-8.";
  if (line === "{") return "Write each message on a single line, without indentation.";
  if (line.includes("}{")) return "End each message with a newline, and let only one thread write at a time.";
  if (line.startsWith("{"))
    return "Encode messages with a JSON library, and let only one thread write at a time.";
  return "The standard output is only for messages. Write logs to the standard error.";
}
