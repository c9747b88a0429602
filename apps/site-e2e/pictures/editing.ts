import { type Cell, expect } from "../src/course.ts";
import { readCode } from "../src/light-editor.ts";

export type Edit = { readonly before: string; readonly after: string };

/** Opens the editor, and replaces a part of the code. */
export async function applyEdit(cell: Cell, { before, after }: Edit): Promise<void> {
  await cell.edit();
  const editor = cell.locator.locator(".lc-light-input");
  const code = await readCode(editor);
  expect(code).toContain(before);
  await editor.fill(code.replace(before, after));
}
