import { reproduce as reproduceClaims, type ReproduceCommand } from "@lightcone/authoring/commands";
import { command, onCourse } from "../command.ts";
import { flag } from "../parse-options.ts";

export const reproduce = command({
  name: "reproduce",
  about: "Published results. The command computes them again and prints both values.",
  usage: {
    reproduce: "all claims",
    "reproduce wars": "the claims of one model, or one claim by its id",
    "reproduce wars --n 5 --r 2 --w 1": "a model with other parameters",
  },
  options: { json: flag("the results as JSON") },
  notes:
    "A parameter such as --seeds or --trials sets how thoroughly to compute. The exit status is 1 if a claim fails, and 2 if the command is wrong.",
  choosesCourse: true,
  // Every other option is a parameter, and only the model knows their names.
  parse: (args) => ({ positionals: args, values: {} }),
  read: ({ positionals }) => readWords(positionals),
  run: (request, call) =>
    onCourse(call, { worksAnywhere: true }, (context) => reproduceClaims(request, context)),
});

function readWords(args: readonly string[]): ReproduceCommand {
  let prefix: string | null = null;
  let isJson = false;
  const parameters: Record<string, string> = {};
  for (let place = 0; place < args.length; place++) {
    const word = args[place] as string;
    if (word === "--json") isJson = true;
    else if (word.startsWith("--")) {
      const [name, written] = split(word.slice(2));
      const value = written ?? args[++place];
      if (value === undefined || value.startsWith("--")) throw new Error(`--${name} has no value.`);
      if (name in parameters) throw new Error(`--${name} is given twice.`);
      parameters[name] = value;
    } else if (prefix === null) prefix = word;
    else
      throw new Error(
        `Unexpected argument "${word}": name one claim or model, and write parameters as --name value.`,
      );
  }
  if (prefix === null && Object.keys(parameters).length > 0)
    throw new Error(
      `--${Object.keys(parameters)[0]} is a parameter of a model. Name the model too: \`reproduce wars --n 5\`.`,
    );
  return { name: "reproduce", prefix, isJson, parameters };
}

function split(option: string): readonly [name: string, value: string | undefined] {
  const equals = option.indexOf("=");
  return equals < 0 ? [option, undefined] : [option.slice(0, equals), option.slice(equals + 1)];
}
