import type { EditorView } from "@codemirror/view";
import { columnsOf, inlineText, type Mark } from "../../ui/editor.ts";

/** Bands over the lines on which a run has failed. They are outside the editable text, so they disturb no keyboard. */
export function createLineMarks(view: EditorView) {
  const layer = document.createElement("div");
  layer.ariaHidden = "true"; // screen readers get the message under the code
  view.dom.append(layer);
  let marks: readonly Mark[] = [];
  const draw = () => {
    const present = marks.filter(({ line }) => line <= view.state.doc.lines);
    layer.replaceChildren(...present.map((mark) => drawMark(view, mark)));
  };
  return {
    draw,
    set(next: readonly Mark[]) {
      marks = next;
      draw();
    },
  };
}

function drawMark(view: EditorView, mark: Mark): HTMLElement {
  const { doc } = view.state;
  const { top } = view.lineBlockAt(doc.line(mark.line).from);
  const message = document.createElement("span");
  message.className = "lc-line-message";
  message.textContent = inlineText(mark);
  const band = document.createElement("span");
  band.className = mark.isCall ? "lc-line-mark lc-calls" : "lc-line-mark";
  band.style.setProperty("--top", `${top / view.scaleY}px`);
  band.style.setProperty("--columns", String(columnsOf(doc.toString(), mark)));
  band.append(message);
  return band;
}
