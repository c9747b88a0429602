/** Changes the source of a cell so that one of its outputs passes through a function call first. */
import type { Import } from "./imports.ts";
import { findSourceModule, rootModule } from "./root-module.ts";
import { type Cell, parseCell } from "./parse-cell.ts";
import { getChild, getChildren, getName, type Node, parseProgram } from "./syntax.ts";

/** An expression that takes the place of a value. */
export type Wrapper = {
  /** The module that it needs, and the names from there. */
  readonly module: string;
  readonly imports: readonly string[];
  /** Writes the expression, given a name for the value and the name of each import in the cell. */
  write(value: string, local: (imported: string) => string): string;
};

/** An expression, and the statement at the top level that contains it. */
type Site = { readonly statement: Node; readonly value: Node };

type Place = { readonly place: number; readonly count: number; readonly keepsDefinition?: boolean };

/** Replaces the text from `start` to `end`. */
type Patch = { readonly start: number; readonly end: number; readonly text: string };

/**
 * Wraps the value behind the output with the index `place`, of the `count` values and pictures that the cell has shown.
 * A constant of this cell is wrapped in its definition, so that all its uses agree with the output, unless `keepsDefinition` is set.
 * Null if the calls of `show` at the top level and the last expression do not account for the outputs.
 */
export function wrapOutput(
  source: string,
  { place, count, keepsDefinition = false }: Place,
  wrapper: Wrapper,
): string | null {
  const parsed = parseCell(source);
  if (!parsed.ok) return null;
  const body = getChildren(parseProgram(source), "body").filter(({ type }) => type !== "EmptyStatement");
  const shown = findOutputSites(body, count)?.[place];
  if (shown === undefined || shown.value.type === "SpreadElement") return null;
  const { statement, value } = keepsDefinition ? shown : (findDefinition(shown.value, body) ?? shown);

  const free = createNameGenerator(source, parsed.cell);
  const { local, patches } = planImports(source, parsed.cell.imports, wrapper, free);
  const indent = getIndent(source, value.start);
  const name = getName(value) || free("_original");
  if (value.type !== "Identifier") {
    const text = `const ${name} = ${reindent(source, value, indent)};\n`;
    patches.push({ start: statement.start, end: statement.start, text });
  }
  const text = wrapper.write(name, local).replaceAll("\n", `\n${indent}`);
  return applyPatches(source, [...patches, { start: value.start, end: value.end, text }]);
}

/** The expressions that give the outputs, in order; null if their number is not `count`. */
function findOutputSites(body: readonly Node[], count: number): Site[] | null {
  const sites: Site[] = [];
  for (const statement of body) {
    if (statement.type !== "ExpressionStatement") continue;
    const expression = getChild(statement, "expression")!;
    const callee = getChild(expression, "callee");
    const [argument = expression] = getChildren(expression, "arguments");
    if (getName(callee) === "show") sites.push({ statement, value: argument });
    else if (callee !== null && getName(getChild(callee, "object")) === "console") {
      if (getName(getChild(callee, "property")) === "table") sites.push({ statement, value: argument });
    }
    // The last expression has no output if its value is undefined.
    else if (statement === body.at(-1) && sites.length < count) sites.push({ statement, value: expression });
  }
  return sites.length === count ? sites : null;
}

/** The definition `const name = ...` of a name; null if the value is no such name. */
function findDefinition(value: Node, body: readonly Node[]): Site | null {
  if (value.type !== "Identifier") return null;
  for (const statement of body) {
    const [only, second] = statement["kind"] === "const" ? getChildren(statement, "declarations") : [];
    if (only !== undefined && second === undefined && getName(getChild(only, "id")) === getName(value))
      return { statement, value: getChild(only, "init")! };
  }
  return null;
}

/** Returns a function that gives a name which the cell neither defines nor uses: the wanted one, or one with a number. */
function createNameGenerator(
  source: string,
  { declares, references, imports }: Cell,
): (wanted: string) => string {
  const taken = new Set([
    ...(source.match(/\b_\w+/g) ?? []), // private names are not among the declarations
    ...[...declares, ...references].map(({ name }) => name),
    ...imports.flatMap(({ names }) => names.map(({ local }) => local)),
  ]);
  return (wanted) => {
    let name = wanted;
    for (let number = 2; taken.has(name); number++) name = `${wanted}${number}`;
    return name;
  };
}

/** The local names of the wrapper's imports, and the patch that adds the missing ones. */
function planImports(
  source: string,
  all: readonly Import[],
  wrapper: Wrapper,
  free: (name: string) => string,
) {
  const getText = ({ start, end }: Import) => source.slice(start, end);
  const own = all.filter((one) => one.module === wrapper.module && /^import\s*\{/.test(getText(one)));
  const fromRoot = all
    .filter((one) => one.module === rootModule && /^import\s*\{/.test(getText(one)))
    .flatMap(({ names }) => names.filter(({ imported }) => findSourceModule(imported) === wrapper.module));
  const present = [...fromRoot, ...own.flatMap(({ names }) => names)];
  const known = new Map(present.map(({ imported, local }) => [imported, local]));
  const local = (imported: string) => known.get(imported) ?? free(imported);
  const missing = wrapper.imports
    .filter((name) => !known.has(name))
    .map((name) => (local(name) === name ? name : `${name} as ${local(name)}`));
  const patches: Patch[] = [];
  if (missing.length === 0) return { local, patches };

  const list = own.find((one) => one.names.length > 0 && !/\/[/*]/.test(getText(one)));
  const last = all.at(-1);
  const line = `import { ${missing.join(", ")} } from ${JSON.stringify(wrapper.module)};`;
  if (list !== undefined) {
    const names = getText(list).split("}", 1)[0]!.trimEnd().replace(/,$/, "");
    const at = list.start + names.length;
    const gap = names.includes("\n") ? ",\n  " : ", ";
    patches.push({ start: at, end: at, text: gap + missing.join(gap) });
  } else if (last === undefined) patches.push({ start: 0, end: 0, text: `${line}\n\n` });
  else patches.push({ start: last.start, end: last.start, text: `${line}\n` });
  return { local, patches };
}

/** The spaces at the beginning of the line that contains an offset. */
const getIndent = (source: string, offset: number): string =>
  /^[ \t]*/.exec(source.slice(source.lastIndexOf("\n", offset) + 1, offset))![0];

/** The text of an expression for a place at the top level. The lines of strings must not change. */
function reindent(source: string, { type, start, end }: Node, indent: string): string {
  const text = source.slice(start, end);
  const moved = /[`\\]/.test(text) ? text : text.replaceAll(`\n${indent}`, "\n");
  return type === "SequenceExpression" ? `(${moved})` : moved;
}

/** Patches at the same offset keep their order. */
function applyPatches(source: string, patches: readonly Patch[]): string {
  let result = "";
  let done = 0;
  for (const { start, end, text } of patches.toSorted((a, b) => a.start - b.start)) {
    result += source.slice(done, start) + text;
    done = end;
  }
  return result + source.slice(done);
}
