/**
 * Lets the compiler see the names of a lesson in the files of its exercises. Globals would mix the names of all lessons. But a module
 * sees its own exports, so each file gets the names as exports, through a module augmentation.
 */
import { piecesOf, type LessonIR } from "@lightcone/mdx";
import {
  toModuleText,
  createLocalNameFinder,
  findGlobalNames,
  createNotebook,
  servicesModule,
  usesServices,
  webNames,
  type NotebookCell,
} from "@lightcone/cells";
import { toTestId } from "@lightcone/cells/exercises";

export const namesFile = "names.d.ts";

/** Where a name comes from: a module, and the way to the name inside it. */
type Home = { readonly module: string; readonly path: string };

/**
 * The declarations, and a copy of each cell and solution that defines a name, by their file names. `specifierOf` returns the path of an
 * exercise's file from these.
 */
export function lessonNames(lesson: LessonIR, specifierOf: (file: string) => string): Map<string, string> {
  const sources = [
    ...lesson.exercises.flatMap(({ id, scene, start, solution, test, finalTest, right, wrong }) => [
      ...[start, solution, ...right, ...wrong].map((answer) => ({ ...answer, seesAs: id })),
      ...[scene === undefined ? test : [], finalTest ?? []]
        .flat()
        .map((each) => ({ ...each, seesAs: toTestId(id) })),
    ]),
    ...(lesson.repairs ?? [])
      .flatMap(({ solution, right, wrong }) => [solution ?? [], right, wrong].flat())
      .map((repair) => ({ ...repair, seesAs: repair.file })),
  ];
  const notebook = createNotebook(sources.length === 0 ? [] : piecesOf(lesson));
  const { cells } = notebook;
  const defining = cells.filter(({ shares }) => shares.length > 0);
  const homes = new Map<string, Home>();
  if (usesServices(cells))
    for (const name of webNames) homes.set(name, { module: servicesModule, path: `web.${name}` });
  for (const [name, cell] of findGlobalNames(notebook)) homes.set(name, homeOf(name, cell));
  const findLocalNames = createLocalNameFinder(notebook);
  const homesFor = (id: string, source: string) =>
    new Map([
      ...homes,
      ...findLocalNames(id, source).map(({ name, cell }) => [name, homeOf(name, cell)] as const),
    ]);

  const modules = [
    ...(usesServices(cells) ? [servicesModule] : []),
    ...defining.map(({ id }) => `./${fileOf(id)}`),
  ];
  const declarations = [
    ...(lesson.components ? ['/// <reference lib="dom" />'] : []), // an editor adds the components to this project
    ...importModules(modules),
    ...sources.flatMap(({ file, text, seesAs }) => [
      `declare module ${JSON.stringify(specifierOf(file))} {`,
      ...aliasNames([...homesFor(seesAs, text)], modules).map((alias) => `  export ${alias}`),
      "}",
    ]),
    "export {};\n",
  ];
  return new Map([
    [namesFile, declarations.join("\n")],
    ...defining.map((cell) => [fileOf(cell.id), copyOf(cell, homesFor(cell.id, cell.source))] as const),
  ]);
}

const homeOf = (name: string, cell: string): Home => ({ module: `./${fileOf(cell)}`, path: name });

const fileOf = (id: string) => `cell-${id.replace(".", "_")}.ts`;

/** A copy imports the names that it uses. If copies were augmented too, the compiler would find their exports circular. */
function copyOf({ id, source, parsed }: NotebookCell, homes: ReadonlyMap<string, Home>): string {
  const used = new Set(parsed.ok ? parsed.cell.references.map(({ name }) => name) : []);
  const names = [...homes].filter(([name]) => used.has(name));
  const modules = [...new Set(names.map(([, { module }]) => module))];
  return [
    "// @ts-nocheck", // `check` reports the type errors of cells in their lesson, and some cells have them on purpose
    `// A generated copy of "${id}". Edit the original in its lesson.\n`,
    toModuleText(source),
    ...importModules(modules),
    ...aliasNames(names, modules),
  ].join("\n");
}

const importModules = (modules: readonly string[]) =>
  modules.map((module, place) => `import * as home$${place} from "${module}";`);

/** An alias keeps every meaning of a name: value, type and type parameters. */
const aliasNames = (names: readonly (readonly [string, Home])[], modules: readonly string[]) =>
  names.map(([name, { module, path }]) => `import ${name} = home$${modules.indexOf(module)}.${path};`);
