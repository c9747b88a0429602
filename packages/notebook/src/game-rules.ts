/** Finds edits that change the rules of a game, and so cannot count as a repair. It guards against mistakes, not against fraud. */
import { keyOf } from "./handlers/values.ts";
import { child, children, nameOf, type Node, parseProgram } from "./syntax.ts";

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
export function editOfRules(edits: readonly Edit[], repairCell: string | undefined): Edit | undefined {
  return edits.find(({ id, original, source, isSetup }) => {
    const before = programOf(original);
    const after = programOf(source);
    if (before === null || after === null) return false; // the run reports the syntax error
    const rules = rulesIn(before);
    const isAllRules = (isSetup || rules.length > 0) && repairCell !== undefined && id !== repairCell;
    if (isAllRules) return shapeOf(before) !== shapeOf(after);
    const pictures = namedPicturesIn(after);
    const keepsPictures = namedPicturesIn(before).every((picture) => pictures.includes(picture));
    return !keepsPictures || shapeOf(rules) !== shapeOf(rulesIn(after));
  });
}

/** Whether an edit changes more than the layout and the comments. */
export const changesCode = ({ original, source }: Edit): boolean =>
  shapeOf(programOf(original)) !== shapeOf(programOf(source));

function programOf(source: string): Node | null {
  try {
    return parseProgram(source);
  } catch {
    return null;
  }
}

function rulesIn(node: Node): Node[] {
  const properties = node.type === "ObjectExpression" ? children(node, "properties") : [];
  const withKey = (...keys: string[]) =>
    properties.filter((property) => keys.includes(keyOf(property) ?? ""));
  const isTask = withKey("text").length > 0 && withKey("repair", "solution").length > 0;
  if (isTask || withKey("atEnd", "duty").length > 0) return [node];
  if (withKey("goal").length > 0) return withKey("goal", "moves", "checks", "cases");
  return Object.keys(node).flatMap((key) => children(node, key).flatMap(rulesIn));
}

/** In `run.drawn(games.first)`, the name chooses the goal. */
function namedPicturesIn(node: Node): string[] {
  const callee = child(node, "callee");
  const given = callee && nameOf(child(callee, "property")) === "drawn" ? children(node, "arguments") : [];
  return [
    ...given.filter(({ type }) => type === "Identifier" || type === "MemberExpression").map(shapeOf),
    ...Object.keys(node).flatMap((key) => children(node, key).flatMap(namedPicturesIn)),
  ];
}

const layout = new Set(["start", "end", "loc", "raw", "extra"]);

/** The same text for code that differs only in its layout and comments. */
const shapeOf = (code: Node | readonly Node[] | null): string =>
  JSON.stringify(code, (key, value) => (layout.has(key) || typeof value === "bigint" ? undefined : value));
