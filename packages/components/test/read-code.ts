import type { EditorView } from "@codemirror/view";
import type { Locator } from "@playwright/test";

type Drawn = HTMLElement & { readonly cmTile: { readonly root: { readonly view: EditorView } } };

/** The light editor draws only the lines near the screen, so its text comes from its state. */
export const readCode = (editor: Locator): Promise<string> =>
  editor.evaluate((element: Drawn) => element.cmTile.root.view.state.doc.toString());
