/** An exercise that names a scene has no test of its own: the scene's code is its test. */
import { parseCell } from "@lightcone/cells";
import { opponentModule } from "@lightcone/cells/module-names";

/**
 * The code that judges the run at the end of a scene; null if the scene does not end in an expression. Its lines are those of the
 * scene. Receipts contain the hash of this text, so a change to its form would make solved exercises unsolved.
 */
export function sceneTest(scene: string): string | null {
  const parsed = parseCell(scene);
  if (!parsed.ok || parsed.cell.lastExpression === null) return null;
  const { imports, lastExpression } = parsed.cell;
  const withoutImports = imports.reduce(
    (text, { start, end }) => text.slice(0, start) + blank(text.slice(start, end)) + text.slice(end),
    scene,
  );
  // Inside a function, the scene's names do not clash with those of its cell.
  const body = `${withoutImports.slice(0, lastExpression.start)}return ${withoutImports.slice(lastExpression.start)}`;
  return [
    `const _scene = () => {${body}`,
    "};",
    ...imports.map(({ start, end }) => scene.slice(start, end)),
    `import { judgeScene as _judgeScene } from "${opponentModule}";`,
    "_judgeScene(_scene());",
    "",
  ].join("\n");
}

const blank = (text: string): string => text.replace(/[^\n]/g, " ");
