/** The manual's reference of the commands. It has the words of the help, in lists, which also fit on a phone. */
import { join } from "node:path";
import type { Command } from "../command.ts";
import { root } from "../folders.ts";
import { optionRows, type Row, usageRows, usualStatuses } from "../help.ts";

export const referenceFile = join(root, "docs/commands.md");

const introduction = [
  "<!-- From `npm run generate`. -->",
  "# Commands",
  "Look up every command of Lightcone, with its options and its exit status.",
  "[Install the package](overview.md#installation) first, and replace the words in capitals with your own values. `lightcone help` also lists these commands, and `npx --no -- lightcone --version` prints the version. `--course NAME` chooses among several courses.",
  `${usualStatuses} If a command differs, its section says so.`,
];

/** The page in Markdown. Each command has the anchor of its name. */
export function referencePage(commands: readonly Command[]): string {
  const sections = commands.flatMap((command, place) => section(command, commands.slice(0, place)));
  return `${[...introduction, ...sections].join("\n\n")}\n`;
}

function section(command: Command, earlier: readonly Command[]): string[] {
  const { name, about = "", notes = "" } = command;
  return [
    `## ${name || "lightcone"}`,
    inMarkdown(about),
    ...usageRows(command).map(entryOf),
    optionEntries(command, earlier)
      .map((entry) => `- ${entry}`)
      .join("\n"),
    inMarkdown(notes),
  ].filter((block) => block !== "");
}

/** Several options that an earlier command has too become one entry, which links there. */
function optionEntries(command: Command, earlier: readonly Command[]): string[] {
  const rows = optionRows(command);
  const sharedWith = (other: Command) =>
    rows.filter((row) => optionRows(other).some((each) => entryOf(each) === entryOf(row)));
  const other = earlier.find((each) => sharedWith(each).length > 1);
  if (other === undefined) return rows.map(entryOf);
  const shared = sharedWith(other);
  return [
    ...rows.filter((row) => !shared.includes(row)).map(entryOf),
    `${shared.map(([term]) => `\`${term}\``).join(", ")}: see [${other.name}](#${other.name}).`,
  ];
}

const entryOf = ([term, meaning]: Row) => `\`${term}\`: ${inMarkdown(meaning)}.`;

/** The parts of a sentence that a reader types. As plain text, their hyphens and quotes would become typographic ones. */
const typed = new RegExp(
  [
    /\bnpx --no lightcone\b/,
    /--[a-z][a-z-]*(?: '[^']*'| \S+=[^\s.]+)?/, // an option, with a value that has quotes or an equals sign
    /--(?: [A-Z]+)?(?![\w-])/,
    /\bhttps?:\/\/[\w./]*\w/,
    /\b[A-Za-z]+(?:\.[a-z]{2,})+\b/, // a file name
    /\b[A-Z]+(?:_[A-Z]+)+\b/, // an environment variable
    /(?<= ):[a-z]+/, // a keyword of EDN
  ]
    .map(({ source }) => source)
    .join("|"),
  "g",
);

const inMarkdown = (text: string) => text.replace(typed, "`$&`");
