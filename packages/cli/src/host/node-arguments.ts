import { parseOptions } from "../parse-options.ts";

export type NodeCommand = {
  readonly name: "node";
  readonly file: string;
  /** Null if the file's only protocol for servers is meant. */
  readonly exported: string | null;
  /** Null if the node stores nothing. */
  readonly folder: string | null;
};

const options = {
  export: { type: "string" },
  data: { type: "string" },
  "no-disk": { type: "boolean" },
} as const;

/** The command, or an error message. */
export function readNode(args: readonly string[], env: NodeJS.ProcessEnv): NodeCommand | string {
  const { positionals, values } = parseOptions(args, options);
  const [file, ...more] = positionals;
  if (!file) return "The file is missing: write node FILE.";
  if (more.length > 0) return `Unexpected argument "${more.join(" ")}". Put a name with spaces in quotes.`;
  if (values.data === "") return "The folder is missing: write --data FOLDER.";
  if (values.data !== undefined && values["no-disk"]) return "Use only one of --data and --no-disk.";
  const folder = values["no-disk"] ? null : (values.data ?? (env["LIGHTCONE_DATA_DIR"] || null));
  return { name: "node", file, exported: values.export ?? null, folder };
}
