import type { ReproduceCommand } from "@lightcone/authoring/commands";

/**
 * Reads the arguments after `reproduce`. Every option but --json is a parameter.
 * A string is an error message.
 */
export function readReproduce(args: readonly string[]): ReproduceCommand | string {
  let prefix: string | null = null;
  let isJson = false;
  const parameters: Record<string, string> = {};
  for (let place = 0; place < args.length; place++) {
    const word = args[place] as string;
    if (word === "--json") isJson = true;
    else if (word.startsWith("--")) {
      const [name, written] = split(word.slice(2));
      const value = written ?? args[++place];
      if (value === undefined || value.startsWith("--")) return `--${name} has no value.`;
      if (name in parameters) return `--${name} is given twice.`;
      parameters[name] = value;
    } else if (prefix === null) prefix = word;
    else
      return `Unexpected argument "${word}": name one claim or model, and write parameters as --name value.`;
  }
  if (prefix === null && Object.keys(parameters).length > 0)
    return `--${Object.keys(parameters)[0]} is a parameter of a model. Name the model too: \`reproduce wars --n 5\`.`;
  return { name: "reproduce", prefix, isJson, parameters };
}

function split(option: string): readonly [name: string, value: string | undefined] {
  const equals = option.indexOf("=");
  return equals < 0 ? [option, undefined] : [option.slice(0, equals), option.slice(equals + 1)];
}
