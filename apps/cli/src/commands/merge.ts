import { command } from "../command.ts";
import { parseOptions, text } from "../parse-options.ts";

export type MergeCommand = {
  readonly name: "merge";
  /** Files of parts, or folders with such files. */
  readonly paths: readonly string[];
  readonly out: string | null;
};

const options = { out: text("FILE", "the file for the summary (default NAME.summary.json)") };

export const merge = command({
  name: "merge",
  usage: { "merge FOLDER": "combines the parts of a sweep, in folders or files, into its summary" },
  options,
  notes: "The exit status is that of the whole sweep, or 2 if the parts do not fit together.",
  parse: (args) => parseOptions(args, options),
  read({ positionals, values }): MergeCommand {
    if (positionals.length === 0)
      throw new Error("The parts are missing: write merge FOLDER or merge FILE FILE.");
    if (values.out === "") throw new Error("The name is missing after --out.");
    return { name: "merge", paths: positionals, out: values.out ?? null };
  },
  run: async (request, { cwd, print }) =>
    (await import("../sweep/sweep-or-merge.ts")).sweepOrMerge(request, cwd, print),
});
