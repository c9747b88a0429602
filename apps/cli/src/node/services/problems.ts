/** Says why a module cannot be bundled as a service, and what to do. */
import { isBuiltin } from "node:module";
import type { Message, Metafile } from "esbuild";

/** What a service uses in place of Node's modules, by the first part of their names. */
const replacements: Readonly<Record<string, string>> = {
  perf_hooks: "Use the global performance.now.",
  process: "Use the global process.env.",
  timers: "Use the global setTimeout, or node:timers/promises.",
  url: "Use the global URL.",
};

const otherModules =
  "Put sockets, files and database drivers behind an interface, and load a module that passes in a replacement.";

const otherPackages =
  "Put a driver or another such package behind an interface, and load a module that passes in a replacement. In place of a server such as Express or Fastify, export a handler from Request to Response, such as a Hono app.";

/** These modules only compute, and npm has versions of them for browsers. */
const portable = ["assert", "path", "querystring", "string_decoder", "util"];

const MOST_PROBLEMS = 10;

type Inputs = Metafile["inputs"];

/** `needsInstall` if a package from npm is the remedy, and `needsReplacement` if the import can never be simulated. */
type Problem = {
  readonly text: string;
  readonly kind: "needsInstall" | "needsReplacement" | "other";
  readonly advice?: string;
};

/** The import that the bundler has not found, if that is its error. */
export const unresolvedIn = ({ text }: Message): string | undefined =>
  /^Could not resolve "(.+)"$/.exec(text)?.[1];

const isInPackage = (file: string) => /(?:^|\/)node_modules\//.test(file);

const lacksModule = (error: Message) => isBuiltin(unresolvedIn(error) ?? "");

/** One line for each problem. `inputs` has the imports of each file, and is empty if they are unknown. */
export function explainErrors(errors: readonly Message[], inputs: Inputs): string[] {
  const packages = importedPackages(inputs)
    .map(({ files, ...rest }) => ({
      ...rest,
      errors: errors.filter(({ location }) => files.has(location?.file ?? "")),
    }))
    .filter((each) => each.errors.some(lacksModule));
  const ofPackages = new Set(packages.flatMap((each) => each.errors));
  const problems = [
    ...packages.map(problemOfPackage),
    ...errors.filter((error) => !ofPackages.has(error)).map(problemOf),
  ];
  // Installing a package is wasted work while another import keeps the module from loading.
  const isBlocked = problems.some(({ kind }) => kind === "needsReplacement");
  const told = problems.filter(({ kind }) => !(isBlocked && kind === "needsInstall")).slice(0, MOST_PROBLEMS);
  return [...new Set([...told.map(({ text }) => text), ...told.flatMap(({ advice }) => advice ?? [])])];
}

/** The packages that the user's own files import, each with all the files that it leads to. */
function importedPackages(inputs: Inputs) {
  return Object.entries(inputs)
    .filter(([importer]) => !isInPackage(importer))
    .flatMap(([importer, { imports }]) =>
      imports
        .filter(({ path }) => isInPackage(path))
        .map(({ path, original }) => ({ importer, name: original ?? path, files: filesFrom(path, inputs) })),
    );
}

function filesFrom(entry: string, inputs: Inputs): ReadonlySet<string> {
  const files = new Set([entry]);
  for (const file of files) for (const { path } of inputs[file]?.imports ?? []) files.add(path);
  return files;
}

type FailedPackage = {
  readonly importer: string;
  readonly name: string;
  readonly errors: readonly Message[];
};

function problemOfPackage({ importer, name, errors }: FailedPackage): Problem {
  const missing = [
    ...new Set(errors.filter(lacksModule).flatMap((error) => unresolvedIn(error) ?? [])),
  ].sort();
  // A package that writes "node:util" does not get the version from npm.
  const lacking = missing.filter((module) => !portable.includes(module));
  const start = `${importer}: it imports "${name}", which`;
  if (lacking.length === 0)
    return {
      kind: "needsInstall",
      text: `${start} needs Node's ${missing.join(", ")}. Run npm install ${missing.join(" ")}.`,
    };
  const names = [...new Set(lacking.map((module) => module.replace("node:", "")))].sort();
  return {
    kind: "needsReplacement",
    text: `${start} is not simulated, because it needs Node's ${names.join(", ")}.`,
    advice: otherPackages,
  };
}

function problemOf(error: Message): Problem {
  const { text, location } = error;
  const place = location === null ? "" : `${location.file}:${location.line}: `;
  const missing = unresolvedIn(error);
  if (missing !== undefined && isBuiltin(missing)) return problemOfModule(place, missing);
  if (text.startsWith("Top-level await"))
    return {
      kind: "other",
      text: `${place}a service has no top-level await. Move it into an async function that starts the node, and export that.`,
    };
  return { kind: "other", text: `${place}${text}.` };
}

function problemOfModule(place: string, module: string): Problem {
  const name = module.replace(/^node:|\/.*/g, "");
  const start = `${place}it imports "${module}", which is not simulated.`;
  if (portable.includes(name))
    return { kind: "needsInstall", text: `${start} Run npm install ${name}, and import it as "${name}".` };
  if (name in replacements) return { kind: "other", text: `${start} ${replacements[name]}` };
  return { kind: "needsReplacement", text: `${start} ${otherModules}` };
}
