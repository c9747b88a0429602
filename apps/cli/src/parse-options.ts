import { parseArgs } from "node:util";

/** An option as Node's parser takes it, with its line of the help. */
export type Option = {
  readonly type: "string" | "boolean";
  readonly short?: string;
  readonly multiple?: boolean;
  /** What the help calls the value, such as `FILE`. */
  readonly value?: string;
  readonly help: string;
};

export type Options = Readonly<Record<string, Option>>;

type ValueOf<Declared extends Option> = Declared extends { multiple: true }
  ? readonly string[]
  : { string: string; boolean: boolean }[Declared["type"]];

export type Values<Own extends Options> = { readonly [Name in keyof Own]?: ValueOf<Own[Name]> };

export type Parsed<Own extends Options> = {
  readonly values: Values<Own>;
  readonly positionals: readonly string[];
};

export const flag = (help: string) => ({ type: "boolean", help }) as const;

export const text = (value: string, help: string) => ({ type: "string", value, help }) as const;

/** An option that may be repeated. */
export const texts = (value: string, help: string) => ({ ...text(value, help), multiple: true }) as const;

/** Reads options and other arguments. A script may override an option by repeating it, so that is only worth a warning. */
export function parseOptions<Own extends Options>(args: readonly string[], options: Own): Parsed<Own> {
  const { values, positionals, tokens } = parseArgs({
    args: [...args],
    options: options as Options,
    allowPositionals: true,
    tokens: true,
  });
  for (const [name, { multiple }] of Object.entries(options)) {
    const given = tokens.flatMap((token) =>
      token.kind === "option" && token.name === name ? [token.value] : [],
    );
    // The warning leaves out the values, because that of --seeds is a secret.
    if (!multiple && new Set(given).size > 1)
      process.stderr.write(`Warning: --${name} takes one value, so only the last one counts.\n`);
  }
  return { values: values as Values<Own>, positionals };
}

/** Refuses the first given option that is not one of `own`. */
export function refuseForeign(values: object, own: readonly string[], command: string): void {
  const foreign = Object.keys(values).find((option) => !own.includes(option));
  if (foreign !== undefined) throw new Error(`The command "${command}" has no option --${foreign}.`);
}
