/**
 * The root module, `lightcone`, has the names that a beginner needs. Each belongs to another module, its source module. For cells the root has
 * no code: a name is permitted, loaded and linked as if it were imported from its source module.
 */

export const rootModule = "lightcone";

type Names = { readonly values: readonly string[]; readonly types: readonly string[] };

/** The names of the root, by their source modules. A test compares the package's entry point, `apps/cli/src/root.ts`, with this table. */
export const rootNames: Readonly<Record<string, Names>> = {
  "lightcone/simulation": {
    values: [
      "defineProtocol",
      "effects",
      "simulate",
      "sweep",
      "storyOf",
      "systemModel",
      "synchronous",
      "partiallySynchronous",
      "asynchronous",
      "links",
      "lossy",
      "crashStop",
      "crashRecovery",
      "crash",
      "restart",
      "partition",
      "clog",
      "drop",
      "duplicate",
      "delay",
      "closedLoop",
    ],
    types: ["Context", "Fault", "NodeId", "Protocol", "Step"],
  },
  "lightcone/checkers": {
    values: [
      "explore",
      "shrink",
      "checkLinearizability",
      "classify",
      "historyOf",
      "readHistory",
      "casRegister",
      "counter",
      "keyValue",
    ],
    types: ["Specification"],
  },
  "lightcone/checkers/judge": { values: ["testService", "judgmentText"], types: [] },
};

export const sourceModules: readonly string[] = Object.keys(rootNames);

/** The names of the root that exist at run time. */
export const rootValues: readonly string[] = Object.values(rootNames).flatMap(({ values }) => values);

/** The source module of a name; undefined if the root lacks the name. */
export const findSourceModule = (name: string): string | undefined =>
  sourceModules.find(
    (sourceModule) =>
      rootNames[sourceModule]!.values.includes(name) || rootNames[sourceModule]!.types.includes(name),
  );

/** The root as a TypeScript module, for compilers and bundlers. It has only the names of these source modules. */
export const generateRootSource = (modules: readonly string[] = sourceModules): string =>
  Object.entries(rootNames)
    .filter(([sourceModule]) => modules.includes(sourceModule))
    .map(([sourceModule, { values, types }]) => {
      const names = [...values, ...types.map((name) => `type ${name}`)];
      return `export { ${names.join(", ")} } from "${sourceModule}";\n`;
    })
    .join("");

/** Whether a source contains the name of the root in quotes, so that it may import it. */
export const mentionsRoot = (source: string): boolean => /["']lightcone["']/.test(source);

const listedImport = /\bimport\s*(?:type\s*)?\{([^{}]*)\}\s*from\s*["']lightcone["']/g;
/** The name of the root where a module's name can be: after a keyword, a comment or a line break. Elsewhere it is only a string. */
const otherImport = /(?:\b(?:from|import|require)|\*\/|^)[\p{Zs}\t(]*["']lightcone["']/mu;
const commentsAndLocalNames = /\/\/.*|\/\*[^]*?(?:\*\/|$)|\bas\s+[\w$]+/g;

/**
 * The source modules of the names that a source may import from the root. It uses patterns, because a page loads modules before it has the
 * parser. Any other form than a list of names, such as `import * as all`, may need all source modules.
 */
export function findNeededSourceModules(source: string): readonly string[] {
  if (!mentionsRoot(source)) return [];
  if (otherImport.test(source.replace(listedImport, ""))) return sourceModules;
  const names = [...source.matchAll(listedImport)].flatMap(
    ([, list = ""]) => list.replace(commentsAndLocalNames, " ").match(/[\w$]+/g) ?? [],
  );
  const needed = new Set(names.map(findSourceModule));
  return sourceModules.filter((sourceModule) => needed.has(sourceModule));
}
