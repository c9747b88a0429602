/**
 * Lets the compiler see the names of a lesson in the files of its exercises. Globals would mix the names of all lessons. But a module
 * sees its own exports, so each file gets the names as exports, through a module augmentation.
 */
import { piecesOf, type LessonIR } from "@lightcone/mdx";
import {
  toModuleText,
  createNotebook,
  servicesModule,
  usesServices,
  webNames,
  type NotebookCell,
} from "@lightcone/cells";

export const namesFile = "names.d.ts";

/** Where a name comes from: a module, and the way to the name inside it. */
type Home = { readonly module: string; readonly path: string };

/**
 * The declarations, and a copy of each cell and solution that defines a name, by their file names. `specifierOf` returns the path of an
 * exercise's file from these.
 */
export function lessonNames(lesson: LessonIR, specifierOf: (file: string) => string): Map<string, string> {
  const sources = [
    ...lesson.exercises.flatMap(({ scene, start, solution, test, finalTest, right, wrong }) => [
      start,
      solution,
      scene === undefined ? test : [],
      finalTest ?? [],
      right,
      wrong,
    ]),
    ...(lesson.repairs ?? []).flatMap(({ solution, right, wrong }) => [solution ?? [], right, wrong]),
  ].flat();
  const { cells } = createNotebook(sources.length === 0 ? [] : piecesOf(lesson));
  const defining = cells.filter(({ shares }) => shares.length > 0);
  const homes = new Map<string, Home>();
  if (usesServices(cells))
    for (const name of webNames) homes.set(name, { module: servicesModule, path: `web.${name}` });
  for (const cell of defining.toReversed())
    for (const { name } of cell.shares) homes.set(name, { module: `./${fileOf(cell)}`, path: name });

  const { imports, aliases } = importing([...homes]);
  const declarations = [
    ...(lesson.components ? ['/// <reference lib="dom" />'] : []), // an editor adds the components to this project
    ...imports,
    ...sources.flatMap(({ file }) => [
      `declare module ${JSON.stringify(specifierOf(file))} {`,
      ...aliases.map((alias) => `  export ${alias}`),
      "}",
    ]),
    "export {};\n",
  ];
  return new Map([
    [namesFile, declarations.join("\n")],
    ...defining.map((cell) => [fileOf(cell), copyOf(cell, homes)] as const),
  ]);
}

const fileOf = ({ id }: NotebookCell) => `cell-${id.replace(".", "_")}.ts`;

/** A copy imports the names that it uses. If copies were augmented too, the compiler would find their exports circular. */
function copyOf({ id, source, parsed }: NotebookCell, homes: ReadonlyMap<string, Home>): string {
  const used = new Set(parsed.ok ? parsed.cell.references.map(({ name }) => name) : []);
  const { imports, aliases } = importing([...homes].filter(([name]) => used.has(name)));
  return [
    "// @ts-nocheck", // `check` reports the type errors of cells in their lesson, and some cells have them on purpose
    `// A generated copy of "${id}". Edit the original in its lesson.\n`,
    toModuleText(source),
    ...imports,
    ...aliases,
  ].join("\n");
}

/** An alias keeps every meaning of a name: value, type and type parameters. */
function importing(names: readonly (readonly [string, Home])[]) {
  const modules = [...new Set(names.map(([, { module }]) => module))];
  return {
    imports: modules.map((module, place) => `import * as home$${place} from "${module}";`),
    aliases: names.map(
      ([name, { module, path }]) => `import ${name} = home$${modules.indexOf(module)}.${path};`,
    ),
  };
}
