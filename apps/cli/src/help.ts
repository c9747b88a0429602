/** Writes the help from the declarations of the commands. */
import type { Command } from "./command.ts";
import { commandNamed, commands } from "./commands/index.ts";
import type { Option } from "./parse-options.ts";

export type Row = readonly [term: string, meaning: string];

const width = 120;
const introduction = "Writes, checks and publishes courses whose code runs in the page.";
const helpUsage: readonly Row[] = [
  ["lightcone help", "lists all commands"],
  ["lightcone COMMAND --help", "explains one command"],
  ["lightcone --version", "prints the version"],
];
const courseOption: Row = ["--course NAME", "only this course of a site with several courses"];
export const usualStatuses =
  "The exit status is 0 if everything is right, 1 if there are problems, and 2 if the arguments are wrong or a file is unreadable.";

/** The help of a command, or of all commands if none has this name. */
export function helpFor(name?: string): string {
  const command = name ? commandNamed(name) : undefined;
  if (command !== undefined) {
    const options = [...optionRows(command), ...(command.choosesCourse ? [courseOption] : [])];
    const { about, notes = usualStatuses } = command;
    return joined([paragraph(about), table(usageRows(command)), table(options), paragraph(notes)]);
  }
  const start = [paragraph(introduction), table([...helpUsage, courseOption]), paragraph(usualStatuses)];
  return joined([...start, ...commands.flatMap(section)]);
}

/** Follows a mistake that belongs to no command. The whole help would push the mistake off the screen. */
export function shortHelp(): string {
  const names = commands.map(({ name }) => name).filter((name) => name !== "");
  return joined([paragraph(`The commands are ${names.join(", ")}.`), table(helpUsage)]);
}

/** The part of the whole help about one command. Its options are indented below its usage. */
function section(command: Command): string[] {
  const options = optionRows(command).map(([term, meaning]): Row => [`  ${term}`, meaning]);
  return [paragraph(command.about), table([...usageRows(command), ...options], 38), paragraph(command.notes)];
}

export const usageRows = ({ usage }: Command) =>
  Object.entries(usage).map(([form, meaning]): Row => [`lightcone ${form}`.trimEnd(), meaning]);

export const optionRows = ({ options }: Command) =>
  Object.entries(options).map(([name, option]): Row => [termOf(name, option), option.help]);

const termOf = (name: string, { short, value }: Option) =>
  `${short ? `-${short}, ` : ""}--${name}${value ? ` ${value}` : ""}`;

const joined = (blocks: readonly string[]) => blocks.filter((block) => block !== "").join("\n");

const paragraph = (text = "") =>
  wrap(text, width)
    .map((line) => `${line}\n`)
    .join("");

function table(rows: readonly Row[], leastWidth = 0): string {
  const column = Math.max(leastWidth, ...rows.map(([term]) => term.length)) + 4;
  return rows
    .map(([term, meaning]) => {
      const lines = wrap(meaning, width - column).join(`\n${" ".repeat(column)}`);
      return `${`  ${term}`.padEnd(column)}${lines}\n`;
    })
    .join("");
}

function wrap(text: string, room: number): string[] {
  const lines: string[] = [];
  for (const word of text.match(/\S+/g) ?? []) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length < room) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}
