import type { StepMark } from "../../ui/editor.ts";
import { fitsLabel } from "../step-band.ts";
import { monaco } from "./load-monaco.ts";

/** Returns a function that marks the code of a step in an editor. */
export function stepMarker(editor: monaco.editor.IStandaloneCodeEditor): (mark: StepMark | null) => void {
  const band = editor.createDecorationsCollection();
  const { style } = editor.getDomNode()!;
  // The band is as wide as the longest line, but its label belongs at the visible edge.
  const visibleWidth = () =>
    editor.getLayoutInfo().contentWidth - editor.getLayoutInfo().verticalScrollbarWidth;
  const placeLabel = () => style.setProperty("--ran-edge", `${editor.getScrollLeft() + visibleWidth()}px`);
  editor.onDidScrollChange(placeLabel);
  editor.onDidLayoutChange(placeLabel);
  return (mark) => {
    if (mark === null) return band.clear();
    const model = editor.getModel()!;
    const range = model.validateRange(new monaco.Range(mark.line, 1, mark.lastLine, Number.MAX_SAFE_INTEGER));
    const { spaceWidth } = editor.getOption(monaco.editor.EditorOption.fontInfo);
    const room = visibleWidth() - spaceWidth * model.getLineLength(range.startLineNumber);
    style.setProperty("--ran-label", `"${CSS.escape(mark.label)}"`);
    placeLabel();
    band.set([
      { range, options: { isWholeLine: true, className: "lc-ran", marginClassName: "lc-ran lc-ran-edge" } },
      {
        range: range.collapseToStart(),
        options: {
          showIfCollapsed: true,
          zIndex: 1,
          className: fitsLabel(room, mark.label) ? "lc-ran-label" : "lc-ran-label lc-ran-tab",
        },
      },
    ]);
    // The code must not move under the reader's hands.
    if (!editor.hasTextFocus())
      editor.revealRangeNearTopIfOutsideViewport(range, monaco.editor.ScrollType.Immediate);
  };
}
