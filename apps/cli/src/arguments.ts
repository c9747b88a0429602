/** Reads the arguments of `lightcone`. It imports little, so the help and the errors appear at once. */
import type { Command } from "./command.ts";
import { commandNamed, commands } from "./commands/index.ts";
import { helpFor, shortHelp } from "./help.ts";
import { type Options, parseOptions, refuseForeign } from "./parse-options.ts";

/** A command, what its arguments ask for, and the value of `--course`. */
export type Invocation = {
  readonly command: Command;
  readonly request: unknown;
  readonly chosen: string | null;
};

/** A text to print instead of running a command: the help, or a mistake in the arguments. */
export type Reply = { readonly status: 0 | 2; readonly text: string };

/** The commands of the common parser. It knows all their options, so it can find a name that comes after some. */
const common = commands.filter(({ parse }) => parse === undefined);
const commonOptions: Options = Object.assign({}, ...common.map(({ options }) => options));

export function readCommand(all: readonly string[]): Invocation | Reply {
  const { args, chosen } = commandNamed(all[0])?.startsProgram
    ? { args: all, chosen: null }
    : takeCourse(all);
  if (chosen === "") return { status: 2, text: "The name is missing: write --course NAME.\n" };
  if (args[0] === "help") return { status: 0, text: helpFor(args[1]) };
  const meant = meantBy(args);
  const own = meant?.startsProgram && args.includes("--") ? args.slice(0, args.indexOf("--")) : args;
  if (own.includes("--help") || own.includes("-h")) return { status: 0, text: helpFor(meant?.name) };
  try {
    return { ...read(args), chosen };
  } catch (error) {
    return { status: 2, text: refusal(mistakeIn(error as Error), meant, own.includes("--json")) };
  }
}

/** Separates the option `--course`, which every command has, from the other arguments. Its value is empty if the name is missing. */
function takeCourse(all: readonly string[]): { args: readonly string[]; chosen: string | null } {
  const at = all.findIndex((arg) => /^--course(=|$)/.test(arg));
  if (at < 0) return { args: all, chosen: null };
  const inline = all[at]?.split("=")[1];
  const chosen = (inline ?? all[at + 1] ?? "").replace(/^\.[\\/]|[\\/]$/g, ""); // as a shell completes a folder
  return { args: all.toSpliced(at, inline === undefined ? 2 : 1), chosen };
}

/** The command whose help to show, even if the arguments cannot be parsed. */
const meantBy = (args: readonly string[]) =>
  args[0]?.startsWith("-") ? common.find(({ name }) => args.includes(name)) : commandNamed(args[0]);

function read(args: readonly string[]): Omit<Invocation, "chosen"> {
  const first = commandNamed(args[0]);
  if (first?.parse) return { command: first, request: first.read(first.parse(args.slice(1))) };
  const { positionals, values } = parseOptions(args, commonOptions);
  const [name = "", ...rest] = positionals;
  const command = common.find((each) => each.name === name);
  if (command === undefined) throw new Error(`There is no command "${name}".`);
  refuseForeign(values, Object.keys(command.options), name || "lightcone");
  return { command, request: command.read({ positionals: rest, values }) };
}

/** Node advises writing an unknown option after `--`, which does not help with a misspelled one. */
const mistakeIn = ({ message }: Error) => message.replace(/ To specify a positional argument .*/s, "");

function refusal(mistake: string, command: Command | undefined, isJson: boolean): string {
  if (isJson && command?.refuseAsJson) return command.refuseAsJson(mistake);
  // An argument may be the name of any file, so it may contain control characters.
  const shown = mistake.replace(/(?!\n)\p{Cc}/gu, "?");
  return command?.startsProgram
    ? `${shown}\nFor all options, write lightcone ${command.name} --help.\n`
    : `${shown}\n\n${command?.name ? helpFor(command.name) : shortHelp()}`;
}
