import { parseArgs, type ParseArgsConfig } from "node:util";

/** Reads options and other arguments. A script may override an option by repeating it, so that is only worth a warning. */
export function parseOptions<Options extends NonNullable<ParseArgsConfig["options"]>>(
  args: readonly string[],
  options: Options,
): ReturnType<typeof parseArgs<{ options: Options; allowPositionals: true }>> {
  const config = { args: [...args], options, allowPositionals: true as const };
  const { tokens = [] } = parseArgs<ParseArgsConfig>({ ...config, tokens: true });
  for (const [name, { multiple }] of Object.entries(options)) {
    const given = tokens.flatMap((token) =>
      token.kind === "option" && token.name === name ? [token.value] : [],
    );
    // The warning leaves out the values, because that of --seeds is a secret.
    if (!multiple && new Set(given).size > 1)
      process.stderr.write(`Warning: --${name} takes one value, so only the last one counts.\n`);
  }
  return parseArgs(config);
}
