/** Finds edits that change the rules of a game, and so cannot count as a repair. It guards against mistakes, not against fraud. */
import { getKey } from "./handlers/values.ts";
import { getChild, getChildren, getName, type Node, parseProgram } from "./syntax.ts";

type Edit = {
  readonly id: string;
  readonly original: string;
  readonly source: string;
  /** Whether the cell belongs to the rules even if it has no goal. */
  readonly isSetup?: boolean;
};

/**
 * The first edit that changes a goal, a duty, or the buttons, checks and cases beside a goal, or that draws another game. If a second round names another
 * cell to repair, all code of a goal's cell or a setup cell counts, because it usually has the model and the goal's helper functions.
 */
export function findRuleEdit(edits: readonly Edit[], repairCell: string | undefined): Edit | undefined {
  return edits.find(({ id, original, source, isSetup }) => {
    const before = tryParse(original);
    const after = tryParse(source);
    if (before === null || after === null) return false; // the run reports the syntax error
    const rules = findRules(before);
    const isAllRules = (isSetup || rules.length > 0) && repairCell !== undefined && id !== repairCell;
    if (isAllRules) return normalizeNodes(before) !== normalizeNodes(after);
    const pictures = findNamedPictures(after);
    const keepsPictures = findNamedPictures(before).every((picture) => pictures.includes(picture));
    return !keepsPictures || normalizeNodes(rules) !== normalizeNodes(findRules(after));
  });
}

/** Whether an edit changes more than the layout and the comments. */
export const changesCode = ({ original, source }: Edit): boolean =>
  normalizeNodes(tryParse(original)) !== normalizeNodes(tryParse(source));

function tryParse(source: string): Node | null {
  try {
    return parseProgram(source);
  } catch {
    return null;
  }
}

function findRules(node: Node): Node[] {
  const properties = node.type === "ObjectExpression" ? getChildren(node, "properties") : [];
  const filterByKey = (...keys: string[]) =>
    properties.filter((property) => keys.includes(getKey(property) ?? ""));
  const isTask = filterByKey("text").length > 0 && filterByKey("repair", "solution").length > 0;
  if (isTask || filterByKey("atEnd", "duty").length > 0) return [node];
  if (filterByKey("goal").length > 0) return filterByKey("goal", "moves", "checks", "cases");
  return Object.keys(node).flatMap((key) => getChildren(node, key).flatMap(findRules));
}

/** In `run.drawn(games.first)`, the name chooses the goal. */
function findNamedPictures(node: Node): string[] {
  const callee = getChild(node, "callee");
  const given =
    callee && getName(getChild(callee, "property")) === "drawn" ? getChildren(node, "arguments") : [];
  return [
    ...given.filter(({ type }) => type === "Identifier" || type === "MemberExpression").map(normalizeNodes),
    ...Object.keys(node).flatMap((key) => getChildren(node, key).flatMap(findNamedPictures)),
  ];
}

const layout = new Set(["start", "end", "loc", "raw", "extra"]);

/** The same text for code that differs only in its layout and comments. */
const normalizeNodes = (code: Node | readonly Node[] | null): string =>
  JSON.stringify(code, (key, value) => (layout.has(key) || typeof value === "bigint" ? undefined : value));
