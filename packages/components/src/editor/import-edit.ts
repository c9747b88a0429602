import { maskComments, maskCommentsAndTemplates } from "@lightcone/cells/patterns";

/** A change of a text: `text` replaces `length` characters from `start` on. */
export type Edit = { readonly start: number; readonly length: number; readonly text: string };

export type Importing = { readonly name: string; readonly isType: boolean; readonly module: string };

type Statement = {
  readonly isType: boolean;
  readonly names: string;
  readonly at: number;
  readonly module: string;
};

/** The imports with braces in a cell. It uses a pattern, so that it also works while the reader types. */
function statementsOf(source: string): Statement[] {
  const form = /^[ \t]*import\s+(type\s+)?\{([^{}]*)\}\s*from\s*["']([^"']+)["']/gm;
  const matches = [...maskCommentsAndTemplates(source).matchAll(form)];
  return matches.map(({ 0: whole, 1: type, 2: list = "", 3: module = "", index }) => {
    const at = index + whole.indexOf("{") + 1;
    return { isType: type !== undefined, names: source.slice(at, at + list.length), at, module };
  });
}

/** The local names that a cell already imports. */
export function importedNames(source: string): ReadonlySet<string> {
  const locals = statementsOf(source).flatMap(({ names }) =>
    maskComments(names)
      .split(",")
      .map((name) => /[\w$]+\s*$/.exec(name)?.[0].trim() ?? ""),
  );
  return new Set(locals);
}

/**
 * The change that makes a cell import a name: in its existing import of that module, or in a new line after its
 * imports.
 */
export function importEdit(source: string, { name, isType, module }: Importing): Edit {
  const mine = statementsOf(source).filter((statement) => statement.module === module);
  const open = mine.find((statement) => statement.isType === isType) ?? mine.find((each) => !each.isType);
  if (open !== undefined) {
    const written = isType && !open.isType ? `type ${name}` : name;
    // At the end of the list, a comment could swallow the comma.
    if (open.names.includes("/")) return { start: open.at, length: 0, text: `\n  ${written},` };
    const kept = open.names.trimEnd().replace(/,$/, "");
    const names =
      kept.trim() === "" ? ` ${written} ` : `${kept}, ${written}${/\s$/.test(open.names) ? " " : ""}`;
    const isTall = open.names.includes("\n");
    return {
      start: open.at,
      length: open.names.length,
      text: isTall ? `${kept},\n  ${written},\n` : names,
    };
  }
  const line = `import ${isType ? "type " : ""}{ ${name} } from "${module}";\n`;
  const anyImport = /^[ \t]*import\b[^"']*["'][^"'\n]*["'];?[^\n]*(?:\n|$)/gm;
  const last = [...maskCommentsAndTemplates(source).matchAll(anyImport)].at(-1);
  if (last === undefined) return { start: 0, length: 0, text: line };
  const end = last.index + last[0].length;
  return last[0].endsWith("\n")
    ? { start: end, length: 0, text: line }
    : { start: end, length: 0, text: `\n${line.trimEnd()}` };
}

/** A source that also imports these names. */
export const withImports = (source: string, names: readonly Importing[]): string =>
  names.reduce((before, name) => {
    const { start, length, text } = importEdit(before, name);
    return before.slice(0, start) + text + before.slice(start + length);
  }, source);
