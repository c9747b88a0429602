import { monaco } from "./load-monaco.ts";

/** Monaco's own folding uses this method, which its declarations leave out. Each `source` has its own areas. */
type Hiding = { setHiddenAreas(ranges: readonly monaco.IRange[], source: unknown): void };

/** Returns a function that hides the first lines of an editor. Calls `onEnter` when a selection reaches them. */
export function createFold(
  editor: monaco.editor.IStandaloneCodeEditor,
  onEnter?: () => void,
): (lines: number) => void {
  let folded = 0;
  const isInFold = () => editor.getSelections()!.some(({ startLineNumber }) => startLineNumber <= folded);
  editor.onDidChangeCursorSelection(() => {
    if (isInFold()) onEnter?.();
  });
  return (lines) => {
    folded = lines;
    if (isInFold()) editor.setPosition({ lineNumber: lines + 1, column: 1 });
    const areas = lines === 0 ? [] : [new monaco.Range(1, 1, lines, 1)];
    (editor as typeof editor & Hiding).setHiddenAreas(areas, createFold);
  };
}
