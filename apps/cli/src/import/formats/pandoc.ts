/** Runs Pandoc, if it is installed. Pandoc reads no file itself. */
import { spawnSync } from "node:child_process";
import { simplifyTree } from "./pandoc-tree.ts";

const seconds = 60;

/** The option `--sandbox` came with version 2.15. */
export const hasPandoc = (): boolean => spawnSync("pandoc", ["--sandbox", "--version"]).status === 0;

function run(input: string, ...options: string[]) {
  const { status, stdout, stderr, error } = spawnSync("pandoc", ["--sandbox", "--standalone", ...options], {
    input,
    encoding: "utf8",
    timeout: seconds * 1000,
    maxBuffer: 200_000_000,
  });
  if (status === 0) return { output: stdout.replaceAll("\r\n", "\n"), log: stderr };
  const message =
    error?.message ?? stderr.slice(Math.max(0, stderr.search(/^Error/m))).replace(/^Error at .*/, ""); // that line is not the file's
  throw new Error(
    `Pandoc cannot read it (${message.replace(/\s+/g, " ").trim().slice(0, 200)}). Simplify it.`,
  );
}

/**
 * `labels` are the anchors that the author has named. `skipped` are the commands of LaTeX that Pandoc does not know.
 * @throws if Pandoc fails.
 */
export function pandoc(format: "latex" | "rst", input: string, labels: readonly string[]) {
  const { output: tree, log } = run(input, "--verbose", `--from=${format}`, "--to=json");
  const { output } = run(
    simplifyTree(tree, labels),
    "--wrap=none",
    "--from=json",
    "--to=gfm+tex_math_dollars+yaml_metadata_block",
  );
  const warnings = [...log.matchAll(/^\[WARNING\] (.*?)(?: at (?:line|chunk) .*)?$/gm)].filter(
    ([line]) => !/\.sty\b|translation/.test(line),
  );
  return {
    // A table with merged cells is HTML, in which Markdown needs empty lines around it.
    text: output.replace(
      /^([ >]*)(.*<(td|th|caption|p|li)\b[^<>]*>)(.*[$`].*)(?=<\/\3>)/gm,
      "$1$2\n$1\n$1$4\n$1\n$1",
    ),
    remarks: [...new Set(warnings.map(([, message]) => `Pandoc warns: ${message}.`))],
    skipped: [...new Set(log.match(/(?<=^\[INFO\] Skipped '\\)[a-zA-Z]+/gm))],
  };
}
