// @ts-check
/**
 * Reads the arguments of `course`. This file is JavaScript and imports only modules of Node, so that the command can print its
 * help before it loads anything else.
 *
 * @typedef {import("../../authoring/src/commands.ts").Command} Command
 * @typedef {import("../../authoring/src/commands.ts").Reply} Reply
 */
import { parseArgs } from "node:util";
import { help } from "./help.mjs";
import { historyCommand, historyOptions, refusalAsJson } from "./histories/history-arguments.mjs";
import { readReproduce } from "./reproduce-arguments.mjs";
import { readMerge, readSweep } from "./sweep/sweep-arguments.mjs";

const options = /** @type {const} */ ({
  lesson: { type: "string" },
  lessons: { type: "boolean" },
  claims: { type: "boolean" },
  claim: { type: "string" },
  again: { type: "boolean" },
  quick: { type: "boolean" },
  ...historyOptions,
  record: { type: "boolean" },
  out: { type: "string" },
  help: { type: "boolean", short: "h" },
});

/** The options of each command. `reproduce`, `sweep` and `merge` read their own. */
const optionsOf = /** @satisfies {Readonly<Record<string, readonly string[]>>} */ ({
  check: ["lesson", "lessons", "claims", "claim", "again", "quick"],
  record: ["lesson", "lessons", "claims", "claim", "again"],
  "check-history": Object.keys(historyOptions),
  matrix: ["record"],
  receipt: [],
  grade: ["out"],
  help: [],
});

/** @typedef {{ readonly [Option in keyof typeof options]?: string | boolean }} Values */

/**
 * The reply to wrong arguments: the mistake, then the help.
 *
 * @param {string} mistake
 * @returns {Reply}
 */
export const refusal = (mistake) => ({
  status: 2,
  // An argument may be the name of any file, so it may contain control characters.
  text: `${mistake.replace(/(?!\n)\p{Cc}/gu, "?")}\n\n${help}`,
});

/**
 * The command in the arguments, or a text to print instead.
 *
 * @param {readonly string[]} args
 * @returns {Command | Reply}
 */
export function readCommand(args) {
  const command = read(args);
  if (typeof command !== "string") return command;
  const isJson = args.includes("check-history") && args.includes("--json");
  return isJson ? { status: 2, text: refusalAsJson(command) } : refusal(command);
}

/**
 * @param {readonly string[]} args
 * @returns {Command | Reply | string} A string is an error message.
 */
function read(args) {
  const [first, ...others] = args;
  if (first === "reproduce") return others.includes("--help") ? helpReply : readReproduce(others);
  if (first === "sweep" || first === "merge") {
    if (others.includes("--help") || others.includes("-h")) return helpReply;
    return first === "sweep" ? readSweep(others, process.env) : readMerge(others);
  }
  try {
    const { positionals, values } = parseArgs({ args: [...args], options, allowPositionals: true });
    if (values.help) return helpReply;
    const [word = "help", ...rest] = positionals;
    const name = /** @type {(keyof typeof optionsOf)[]} */ (Object.keys(optionsOf)).find(
      (each) => each === word,
    );
    if (name === undefined) return `There is no command "${word}".`;
    /** @type {readonly string[]} */
    const known = optionsOf[name];
    const foreign = Object.keys(values).find((option) => !known.includes(option));
    if (foreign !== undefined) return `The command "${name}" has no option --${foreign}.`;
    if (name === "check-history") return historyCommand(rest, values);
    if (name === "receipt") return receiptCommand(rest);
    if (name === "grade") return gradeCommand(rest, values);
    if (rest.length > 0)
      return `Unexpected argument "${rest.join(" ")}". To choose a lesson, write --lesson SLUG.`;
    if (name === "help") return helpReply;
    if (name === "matrix") return { name, isRecord: values.record === true };
    const { lesson: slug = null, lessons = false, claims = false, claim = null } = values;
    if (Number(slug !== null) + Number(lessons) + Number(claims) + Number(claim !== null) > 1)
      return "Use only one of --lesson, --lessons, --claims and --claim.";
    const only = lessons ? "lessons" : claims || claim !== null ? "claims" : null;
    if (values.again && values.quick) return "Use only one of --again and --quick.";
    return { name, slug, only, claim, again: values.again === true, quick: values.quick === true };
  } catch (error) {
    return /** @type {Error} */ (error).message;
  }
}

/** @type {Reply} */
const helpReply = { status: 0, text: help };

/**
 * @param {readonly string[]} rest
 * @returns {Command | string}
 */
function receiptCommand([path, ...more]) {
  if (path === undefined) return "The file is missing: write receipt FILE.";
  return more.length > 0
    ? `Unexpected argument "${more.join(" ")}": the command judges one receipt.`
    : { name: "receipt", path };
}

/**
 * @param {readonly string[]} rest
 * @param {Values} values
 * @returns {Command | string}
 */
function gradeCommand([path, ...more], { out }) {
  if (path === undefined) return "The folder is missing: write grade FOLDER.";
  return more.length > 0
    ? `Unexpected argument "${more.join(" ")}": the command judges the receipts in one folder. Put a name with spaces in quotes.`
    : { name: "grade", path, out: out === undefined ? null : String(out) };
}
