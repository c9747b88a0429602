/** The cure for a name that a cell declares twice. It runs only after that syntax error. */
import { type Token, listTokens } from "./tokens.ts";

/** The tokens that can stand between the keyword `import` and a name that it imports. */
const beforeImportedName = ["name", "default", "{", ",", "*"];

/** The hint names the line of an import, because a page may hide it. */
export function adviseOnDuplicateName(source: string, name: string): string {
  const imports = findImportedNames(source).filter((token) => source.slice(token.offset, token.end) === name);
  const [first, second] = imports;
  if (first === undefined) return "Delete or rename one of the two.";
  if (second === undefined)
    return `Line ${first.line} imports it. Choose another name, or delete that import.`;
  if (second.line === first.line) return `Line ${first.line} imports it twice. Delete one of the two.`;
  return `Lines ${first.line} and ${second.line} both import it. Delete one of the two imports.`;
}

function findImportedNames(source: string): Token[] {
  const tokens = listTokens(source);
  const isRenamed = (place: number) => {
    const next = tokens[place + 1];
    return next !== undefined && source.slice(next.offset, next.end) === "as";
  };
  const names: Token[] = [];
  let isInImport = false;
  for (const [place, token] of tokens.entries()) {
    if (isInImport && token.text === "name" && !isRenamed(place)) names.push(token);
    isInImport = token.text === "import" || (isInImport && beforeImportedName.includes(token.text));
  }
  return names;
}
