/** When the list of suggestions opens, which keys it takes, and where it is. */
import type { Project } from "../../ui/editor.ts";
import type { monaco } from "./load-monaco.ts";

/** Tab or a click accepts a suggestion. Enter always breaks the line, also after a name without a semicolon. */
export const suggestionOptions = ({
  isLesson,
}: Project): monaco.editor.IStandaloneEditorConstructionOptions => ({
  acceptSuggestionOnEnter: "off",
  acceptSuggestionOnCommitCharacter: false,
  wordBasedSuggestions: "off", // these words would come from any file that the reader has looked at
  ...(isLesson && { quickSuggestions: false }),
});

/** The list has twelve rows and a border. */
const listRows = 13;

/**
 * Holds the list against the line of the cursor, through `suggestions.css`. Monaco measures the line from the top of the
 * page and the room from the top of the window. On a scrolled page it therefore moves the list up, and then down over the line.
 */
export function keepListOffLine(editor: monaco.editor.IStandaloneCodeEditor): void {
  const ended = new AbortController();
  const place = () => {
    const element = editor.getDomNode();
    const position = editor.getPosition();
    const line = position && editor.getScrolledVisiblePosition(position);
    if (element === null || line === null) return;
    const top = element.getBoundingClientRect().top + line.top;
    const bottom = top + line.height;
    const { clientHeight } = document.documentElement;
    const isBelow = clientHeight - bottom >= Math.min(top, listRows * line.height);
    element.style.setProperty("--list-top", isBelow ? `${bottom}px` : "auto");
    element.style.setProperty("--list-bottom", isBelow ? "auto" : `${clientHeight - top}px`);
  };
  // The page may have moved the editor since the last key, and Ctrl+Space does not move the cursor.
  editor.onKeyDown(place);
  editor.onDidChangeCursorPosition(place);
  editor.onDidScrollChange(place);
  editor.onDidLayoutChange(place);
  const whileFocused = () => editor.hasWidgetFocus() && place();
  for (const type of ["scroll", "resize"])
    addEventListener(type, whileFocused, { signal: ended.signal, capture: true, passive: true });
  editor.onDidDispose(() => ended.abort());
  place();
}
