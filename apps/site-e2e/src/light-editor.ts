/** The light editor draws only the lines near the screen, so its text comes from its state. */
import type { Locator } from "@playwright/test";
import { expect } from "./expect.ts";

/** The parts of CodeMirror's view that tests use. */
export type Drawn = HTMLElement & {
  readonly cmTile: {
    readonly root: {
      readonly view: {
        readonly state: { readonly doc: { readonly length: number; toString(): string } };
        dispatch(change: object): void;
      };
    };
  };
};

export const readCode = (editor: Locator): Promise<string> =>
  editor.evaluate((element: Drawn) => element.cmTile.root.view.state.doc.toString());

export async function expectCode(editor: Locator, code: string | RegExp): Promise<void> {
  const text = expect.poll(() => readCode(editor));
  await (typeof code === "string" ? text.toBe(code) : text.toMatch(code));
}

export const selectCode = (editor: Locator, anchor: number, head = anchor): Promise<void> =>
  editor.evaluate((element: Drawn, selection) => element.cmTile.root.view.dispatch({ selection }), {
    anchor,
    head,
  });
