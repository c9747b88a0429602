/** Reads the arguments of `lightcone`. It imports little, so the help and the errors appear at once. */
import type { Command, Reply } from "./commands.ts";
import { gradeOptions, readGrade, readGradescope } from "./grade-arguments.ts";
import { helpFor } from "./help.ts";
import { historyCommand, historyOptions, refusalAsJson } from "./histories/history-arguments.ts";
import { readNode } from "./host/node-arguments.ts";
import { labJson, readLab } from "./lab/lab-arguments.ts";
import { readTest } from "./processes/test-arguments.ts";
import { readReproduce } from "./reproduce-arguments.ts";
import { readBasePath } from "./site/base-path.ts";
import { readMerge, readSweep } from "./sweep/sweep-arguments.ts";
import { parseOptions } from "./parse-options.ts";

const text = { type: "string" } as const;
const flag = { type: "boolean" } as const;
const recordOptions = {
  lesson: { ...text, multiple: true } as const,
  lessons: flag,
  claims: flag,
  claim: { ...text, multiple: true } as const,
  again: flag,
};
const buildOptions = { out: text, base: text, origin: text, "no-compress": flag };
const options = {
  ...recordOptions,
  ...buildOptions,
  ...historyOptions,
  ...gradeOptions,
  minutes: text,
  quick: flag,
  mutants: flag,
  record: flag,
  port: text,
};

const parse = (args: readonly string[]) => parseOptions(args, options);
type Values = ReturnType<typeof parse>["values"];

/** The options of each command. An empty name is a call without a command. `lab`, `reproduce`, `sweep` and `merge` read their own. */
const optionsOf: Readonly<Record<string, readonly string[]>> = {
  "": ["port"],
  new: [],
  copy: [],
  import: [],
  dev: ["port"],
  build: Object.keys(buildOptions),
  start: ["out", "port"],
  check: [...Object.keys(recordOptions), "quick", "mutants"],
  record: Object.keys(recordOptions),
  "check-history": Object.keys(historyOptions),
  matrix: ["record"],
  receipt: [],
  grade: Object.keys(gradeOptions),
  gradescope: ["out", "seeds", "minutes"],
};

/** Separates the option `--course`, which every command has, from the other arguments. Its value is empty if the name is missing. */
export function takeCourse(all: readonly string[]): { args: readonly string[]; chosen: string | null } {
  const at = all.findIndex((arg) => /^--course(=|$)/.test(arg));
  if (at < 0) return { args: all, chosen: null };
  const inline = all[at]?.split("=")[1];
  const chosen = (inline ?? all[at + 1] ?? "").replace(/^\.[\\/]|[\\/]$/g, ""); // as a shell completes a folder
  return { args: all.toSpliced(at, inline === undefined ? 2 : 1), chosen };
}

/** The command in the arguments, or a text to print instead. */
export function readCommand(all: readonly string[]): Command | Reply {
  if (all[0] === "test") return readTest(all.slice(1)); // its last arguments belong to another program
  const { args, chosen } = takeCourse(all);
  if (chosen === "") return { status: 2, text: "The name is missing: write --course NAME.\n" };
  if (args.includes("--help") || args.includes("-h") || args[0] === "help")
    return { status: 0, text: helpFor(args[0] === "help" ? args[1] : args[0]) };
  const isLab = args[0] === "lab";
  const isJson = (isLab || args.includes("check-history")) && args.includes("--json");
  const asJson = isLab ? (error: string) => labJson({ error }) : refusalAsJson;
  const refusal = (mistake: string): Reply => ({
    status: 2,
    // An argument may be the name of any file, so it may contain control characters.
    text: isJson ? asJson(mistake) : `${mistake.replace(/(?!\n)\p{Cc}/gu, "?")}\n\n${helpFor(args[0])}`,
  });
  try {
    const command = read(args);
    return typeof command === "string" ? refusal(command) : command;
  } catch (error) {
    return refusal((error as Error).message);
  }
}

/** A string is an error message, here and below. */
function read(args: readonly string[]): Command | string {
  if (args[0] === "reproduce") return readReproduce(args.slice(1));
  if (args[0] === "lab") return readLab(args.slice(1));
  if (args[0] === "node") return readNode(args.slice(1), process.env);
  if (args[0] === "sweep") return readSweep(args.slice(1), process.env);
  if (args[0] === "merge") return readMerge(args.slice(1));
  const { positionals, values } = parse(args);
  const [name = "", ...rest] = positionals;
  if (!Object.hasOwn(optionsOf, name)) return `There is no command "${name}".`;
  const foreign = Object.keys(values).find((option) => !optionsOf[name]!.includes(option));
  if (foreign !== undefined) return `The command "${name || "lightcone"}" has no option --${foreign}.`;
  if (name === "check-history") return historyCommand(rest, values);
  if (name === "copy") return readCopy(rest);
  if (name === "import") return readImport(rest);
  if (name === "new") return readNew(rest);
  if (name === "receipt") return readReceipt(rest);
  if (name === "gradescope") return readGradescope(rest, values);
  if (name === "grade") return readGrade(rest, values);
  if (name === "check" || name === "record") return readLessons(name, rest, values);
  if (rest.length > 0) return `Unexpected argument "${rest.join(" ")}".`;
  if (name === "matrix") return { name, isRecord: values.record === true };
  return name === "build" ? readBuild(values) : readServer(name, values);
}

function readLessons(name: "check" | "record", rest: readonly string[], values: Values): Command | string {
  if (rest.length > 0)
    return `Unexpected argument "${rest.join(" ")}". To choose a lesson, write --lesson SLUG.`;
  const { lesson: slugs = [], lessons, claims, claim: models = [], again = false, quick = false } = values;
  if ([slugs.length > 0, lessons, claims, models.length > 0].filter(Boolean).length > 1)
    return "Use only one of --lesson, --lessons, --claims and --claim.";
  if (again && quick) return "Use only one of --again and --quick.";
  const only = lessons ? "lessons" : claims || models.length > 0 ? "claims" : null;
  if (values.mutants && only === "claims")
    return "--mutants tests exercises, so it does not apply to claims.";
  return { name, slugs, only, models, again, quick, mutants: values.mutants };
}

function readCopy(words: readonly string[]): Command | string {
  const kind = words[0] === "lab" || words[0] === "lesson" ? words[0] : null;
  const [original, ...more] = words.slice(kind === null ? 0 : 1);
  return original === undefined || more.length > 0
    ? "Name one lesson or lab: write copy SLUG or copy lab NAME."
    : { name: "copy", original, kind };
}

function readReceipt([path, ...more]: readonly string[]): Command | string {
  if (path === undefined) return "The file is missing: write receipt FILE.";
  return more.length > 0
    ? `Unexpected argument "${more.join(" ")}": the command judges one receipt.`
    : { name: "receipt", path };
}

function readServer(
  name: string,
  { out = "out", port: given = process.env["PORT"] }: Values,
): Command | string {
  const port = Number(given ?? 4321);
  if (!Number.isInteger(port) || port < 0 || port > 65535)
    return `The port must be a whole number up to 65535, but it is "${given}".`;
  return name === "start" ? { name, out, port } : { name: name === "dev" ? name : "show", port };
}

function readBuild({ out = "out", base = "", origin, ...values }: Values): Command | string {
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
}

function readImport([path, ...more]: readonly string[]): Command | string {
  if (!path) return "The folder is missing: write import FOLDER.";
  return more.length > 0
    ? `Unexpected argument "${more.join(" ")}": the command imports one folder. Put a name with spaces in quotes.`
    : { name: "import", path };
}

function readNew([first, ...names]: readonly string[]): Command | string {
  if (first === undefined)
    return "The name is missing: write new FOLDER, new lesson NAME or new exercise LESSON NAME.";
  if (first === "course" && names.length > 0) return { name: "add-course", title: names.join(" ") };
  if (first === "lab" && names.length > 0) return { name: "new-lab", title: names.join(" ") };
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
