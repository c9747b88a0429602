// @ts-check
/**
 * Reads the arguments of `lightcone`: its own commands, and those of `course`.
 *
 * @typedef {import("../../authoring/src/commands.ts").Command} Command
 * @typedef {import("../../authoring/src/commands.ts").OwnCommand} OwnCommand
 * @typedef {import("../../authoring/src/commands.ts").Reply} Reply
 */
import { parseArgs } from "node:util";
import { readCommand } from "./arguments.mjs";
import { help } from "./help.mjs";
import { readBasePath } from "./site/base-path.mjs";
import { inWordsOf, lightconeHelp } from "./words.mjs";

const options = /** @type {const} */ ({
  port: { type: "string" },
  out: { type: "string" },
  base: { type: "string" },
  origin: { type: "string" },
  "no-compress": { type: "boolean" },
  help: { type: "boolean", short: "h" },
});

/** The options of each command. An empty name is a call without a command. */
const optionsOf = /** @type {Readonly<Record<string, readonly string[]>>} */ ({
  "": ["port"],
  new: [],
  dev: ["port"],
  build: ["out", "base", "origin", "no-compress"],
  start: ["out", "port"],
});

/**
 * Separates the option `--course`, which every command has, from the other arguments. Its value is empty if the name is missing.
 *
 * @param {readonly string[]} all
 * @returns {{ args: readonly string[], chosen: string | null }}
 */
export function takeCourse(all) {
  const at = all.findIndex((arg) => /^--course(=|$)/.test(arg));
  if (at < 0) return { args: all, chosen: null };
  const inline = all[at]?.split("=")[1];
  const chosen = (inline ?? all[at + 1] ?? "").replace(/^\.[\\/]|[\\/]$/g, ""); // as a shell completes a folder
  return { args: all.toSpliced(at, inline === undefined ? 2 : 1), chosen };
}

/**
 * The command in the arguments, or a text to print instead.
 *
 * @param {readonly string[]} all
 * @returns {Command | OwnCommand | Reply}
 */
export function readLightcone(all) {
  const { args, chosen } = takeCourse(all);
  if (chosen === "") return { status: 2, text: "The name is missing: write --course NAME.\n" };
  const first = args[0]?.startsWith("-") ? "" : (args[0] ?? "");
  if (args.includes("--help") || args.includes("-h") || first === "help")
    return { status: 0, text: lightconeHelp };
  if (!(first in optionsOf)) {
    const command = readCommand(args);
    if (!("text" in command)) return command;
    return { ...command, text: inWordsOf(command.text.replace(help, () => lightconeHelp)) };
  }
  const command = readOwn(first, args.slice(first === "" ? 0 : 1));
  return typeof command === "string" ? { status: 2, text: `${command}\n\n${lightconeHelp}` } : command;
}

/**
 * @param {string} name
 * @param {readonly string[]} args
 * @returns {OwnCommand | string} A string is an error message.
 */
function readOwn(name, args) {
  try {
    const { positionals, values } = parseArgs({ args: [...args], options, allowPositionals: true });
    const foreign = Object.keys(values).find((option) => !optionsOf[name]?.includes(option));
    if (foreign !== undefined)
      return `The command "lightcone${name && ` ${name}`}" has no option --${foreign}.`;
    if (name === "new") return readNew(positionals);
    if (positionals.length > 0) return `Unexpected argument "${positionals.join(" ")}".`;
    const { out = "out", base = "", origin } = values;
    const port = Number(values.port ?? process.env["PORT"] ?? 4321);
    if (!Number.isInteger(port) || port < 0 || port > 65535)
      return `The port must be a whole number up to 65535, but it is "${values.port ?? process.env["PORT"]}".`;
    if (name === "") return { name: "show", port };
    if (name === "dev") return { name, port };
    if (name === "start") return { name, out, port };
    const basePath = readBasePath(base, "--base");
    if (origin !== undefined && !/^https?:\/\/[^/\s?#"'<>&\\]+\/?$/.test(origin))
      return `--origin must be like https://example.org, but it is "${origin}".`;
    return {
      name: "build",
      out,
      basePath,
      origin: origin?.replace(/\/$/, "") ?? null,
      ...(values["no-compress"] && { compress: false }),
    };
  } catch (error) {
    return /** @type {Error} */ (error).message;
  }
}

/**
 * @param {readonly string[]} names
 * @returns {OwnCommand | string}
 */
function readNew([first, ...names]) {
  if (first === undefined)
    return "The name is missing: write new FOLDER, new lesson NAME or new exercise LESSON NAME.";
  if (first === "course" && names.length > 0) return { name: "add-course", title: names.join(" ") };
  if (first === "lesson") {
    if (names.length === 0) return "The name is missing: write new lesson NAME.";
    return { name: "new-lesson", title: names.join(" ") };
  }
  if (first === "exercise") {
    const [lesson, ...title] = names;
    if (lesson === undefined || title.length === 0)
      return "The name is missing: write new exercise LESSON NAME, with the slug of the lesson.";
    return { name: "new-exercise", lesson, title: title.join(" ") };
  }
  if (names.length > 0) return `Unexpected argument "${names.join(" ")}". Put a name with spaces in quotes.`;
  return { name: "new-course", folder: first };
}
