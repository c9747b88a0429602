import { command, noMore, useQuotes } from "../command.ts";
import { flag, parseOptions, text } from "../parse-options.ts";

export type NodeCommand = {
  readonly file: string;
  /** Null if the file's only protocol for servers is meant. */
  readonly exported: string | null;
  /** Null if the node stores nothing. */
  readonly folder: string | null;
};

const options = {
  export: text("NAME", "the protocol, if the file exports several"),
  data: text(
    "FOLDER",
    "the folder for the durable state (default LIGHTCONE_DATA_DIR, which lightcone test sets)",
  ),
  "no-disk": flag("stores nothing, so a restarted node has forgotten everything"),
};

export const node = command({
  name: "node",
  about:
    "A protocol as a real process. FILE exports a protocol with onRequest, such as your answer to the Raft lab.",
  usage: { "node FILE": "runs one node that speaks Maelstrom's protocol, without a sandbox" },
  options,
  parse: (args) => parseOptions(args, options),
  read({ positionals: [file, ...more], values }): NodeCommand {
    if (!file) throw new Error("The file is missing: write node FILE.");
    noMore(more, useQuotes);
    if (values.data === "") throw new Error("The folder is missing: write --data FOLDER.");
    if (values.data !== undefined && values["no-disk"])
      throw new Error("Use only one of --data and --no-disk.");
    const folder = values["no-disk"] ? null : (values.data ?? (process.env["LIGHTCONE_DATA_DIR"] || null));
    return { file, exported: values.export ?? null, folder };
  },
  run: async (request, { cwd, print }) => (await import("../host/run-node.ts")).runNode(request, cwd, print),
});
