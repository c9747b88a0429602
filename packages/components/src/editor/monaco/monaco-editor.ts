import {
  inlineText,
  type Cursor,
  type Editor,
  type EditorKind,
  type Mark,
  type Project,
  type View,
  type WantedPlace,
} from "../../ui/editor.ts";
import { findCaretColumn } from "../caret.ts";
import { showFrameAround } from "../frame.ts";
import { holdLine } from "../hold-line.ts";
import { spacesReplacedBy } from "../outdent.ts";
import type { NextStep } from "../pauses.ts";
import type { UndoHistory } from "../undo-history.ts";
import { provideAutoImport } from "./auto-import.ts";
import { provideDefinitions } from "./definitions.ts";
import { markExtraBrackets } from "./extra-bracket-marker.ts";
import { createFold } from "./fold.ts";
import { followTheme } from "./follow-theme.ts";
import { provideHovers } from "./hovers.ts";
import { provideImportFixes } from "./import-fixes.ts";
import { downloadLibrary, monaco, startMonaco } from "./load-monaco.ts";
import { provideRename } from "./rename.ts";
import { stepMarker } from "./step-decorations.ts";
import { keepListOffLine, suggestionOptions } from "./suggestions.ts";
import { downloadTypes, follow, openProject, replay } from "./virtual-project.ts";

export { watchMissingParts } from "./missing-parts.ts";

/** The cursor, the scroll position and the folded parts of each text, for its next editor. */
const views = new WeakMap<monaco.editor.ITextModel, monaco.editor.ICodeEditorViewState | null>();

const isMac = /mac|iphone|ipad/i.test(navigator.platform);

/** Escape leaves the editor only if no widget of the editor uses it. */
const nothingIsOpen = [
  "suggestWidgetVisible",
  "parameterHintsVisible",
  "findWidgetVisible",
  "renameInputVisible",
  "editorHoverVisible",
  "markersNavigationVisible",
  "inSnippetMode",
  "codeActionMenuVisible",
  "referenceSearchVisible",
  "messageVisible",
  "editorHasMultipleSelections",
]
  .map((key) => `!${key}`)
  .join(" && ");

/** Downloads what an editor needs, and evaluates nothing. Without the types, every import would be underlined. */
export async function download(project: Project): Promise<void> {
  await Promise.all([downloadLibrary(), downloadTypes(project)]);
}

let warmedUp: Promise<void> | undefined;

/** Does in short steps what the first editor of a project would otherwise do in one long task. */
export async function prepare(project: Project, nextStep: NextStep): Promise<void> {
  await startMonaco(nextStep);
  const virtual = openProject(project);
  void virtual.update();
  virtual.close();
  await (warmedUp ??= addFeatures(nextStep).then(() => warmUp(nextStep)));
}

async function addFeatures(nextStep: NextStep): Promise<void> {
  await nextStep();
  provideDefinitions();
  provideHovers();
  provideAutoImport();
  provideImportFixes();
  provideRename();
  markExtraBrackets();
  // Ctrl+. stops a run, so Quick Fix needs a key of its own.
  monaco.editor.addKeybindingRule({
    keybinding: monaco.KeyMod.Alt | monaco.KeyCode.Enter,
    command: "editor.action.quickFix",
    when: "textInputFocus",
  });
}

/** The first editor adds style sheets, measures its font and starts further services. One outside of the page can do that in steps. */
async function warmUp(nextStep: NextStep): Promise<void> {
  const element = document.querySelector<HTMLElement>(".lc-editor");
  if (element === null) return;
  const options = { ...appearance(element), ...input, model: null };
  followTheme(element);
  await nextStep();
  const editor = monaco.editor.create(document.createElement("div"), options);
  await nextStep();
  // This text is never removed: without any text, Monaco would stop the worker that it has just started.
  editor.setModel(monaco.editor.createModel(""));
  editor.dispose();
}

/** Gives cells the undo histories that they had in the light editor. */
export function adoptHistories(project: Project, histories: ReadonlyMap<string, UndoHistory>): void {
  const virtual = openProject(project);
  for (const [cell, history] of histories) {
    const model = virtual.modelOf(cell);
    if (model !== null) replay(model, history);
  }
  virtual.close();
}

/** Monaco: completion, types on hover, and errors while typing. */
export const monacoEditor: EditorKind<Editor & { resume(view: View): void }> = {
  leaving: isMac ? "leaveEditorOnMac" : "leaveEditor",

  mount(
    element,
    { cell, label, labelLanguage, describedBy, project, fillsPane, onEnterFold, onBlur, onLeave },
  ) {
    followTheme(element);
    const virtual = openProject(project);
    const model = virtual.modelOf(cell)!;
    void virtual.update();
    model.updateOptions({
      tabSize: 2,
      bracketColorizationOptions: { enabled: false, independentColorPoolPerBracketType: false },
    });
    const editor = monaco.editor.create(element, {
      ...appearance(element),
      ...input,
      ...suggestionOptions(project),
      ...(fillsPane && forLongCode),
      model,
      ariaLabel: label,
    });
    const field = editor.getDomNode()?.querySelector("textarea");
    if (labelLanguage) field?.setAttribute("lang", labelLanguage);
    field?.setAttribute("aria-describedby", describedBy);
    field?.addEventListener("beforeinput", (event) => outdent(event, editor, model));
    const marks = editor.createDecorationsCollection();
    const revealed = editor.createDecorationsCollection();

    if (!fillsPane) fitHeight(editor, element);
    keepListOffLine(editor);
    editor.restoreViewState(views.get(model) ?? null);
    // After a paste of several lines, the cursor is often far to the right, and the start of all lines out of view.
    editor.onDidPaste(({ range }) => {
      if (range.endLineNumber > range.startLineNumber) setTimeout(() => editor.setScrollLeft(0));
    });
    editor.onDidChangeModelContent(() => revealed.clear());
    editor.onDidBlurEditorText(() => {
      views.set(model, editor.saveViewState());
      onBlur();
    });
    // Screen readers ignore everything outside a modal dialog, including Monaco's announcements.
    const announcements = document.querySelectorAll(".monaco-aria-container");
    editor.onDidFocusEditorText(() => element.closest("dialog")?.append(...announcements));
    const leaving = editor.addAction({
      id: "lightcone.leave",
      label: "Leave the editor",
      keybindings: [monaco.KeyCode.Escape],
      keybindingContext: "editorTextFocus",
      precondition: nothingIsOpen,
      run: onLeave,
    });

    const highlight = ({ line, lastLine = line }: WantedPlace) => {
      const range = model.validateRange(new monaco.Range(line, 1, lastLine, 1));
      revealed.set([{ range, options: { isWholeLine: true, className: "lc-line-shown" } }]);
    };

    return {
      resume(view) {
        resume(editor, model, view);
        if (view.highlighted !== null) highlight(view.highlighted);
      },
      setValue: (text) => follow(model, text),
      fold: createFold(editor, onEnterFold),
      mark(found) {
        marks.set(found.flatMap((mark) => [lineDecoration(mark), messageDecoration(mark, model)]));
        monaco.editor.setModelMarkers(model, "run", found.filter(({ isCall }) => !isCall).map(marker));
      },
      markStep: stepMarker(editor),
      reveal(place) {
        if (place === null) return revealed.clear();
        const line = model.validatePosition({ lineNumber: place.line, column: 1 }).lineNumber;
        const column = findCaretColumn(model.getLineContent(line), place.column);
        const range = new monaco.Range(line, column, line, column);
        highlight(place);
        if (place.takesFocus) {
          editor.setSelection(range);
          editor.focus();
        }
        if (fillsPane) editor.revealRangeNearTop(range, monaco.editor.ScrollType.Immediate);
        else showCursor(editor);
      },
      focus: (cursor) => (cursor === undefined ? editor.focus() : focusAt(editor, element, cursor)),
      type: (text) => editor.trigger("keyboard", "type", { text }),
      dispose() {
        document.body.append(...announcements);
        leaving.dispose();
        editor.dispose();
        virtual.close();
      },
    };
  },
};

/** Goes on where the reader was in another editor. Nothing moves on the screen. */
function resume(
  editor: monaco.editor.IStandaloneCodeEditor,
  model: monaco.editor.ITextModel,
  view: View,
): void {
  const { scrollX, scrollY } = window;
  editor.layout();
  editor.setSelection(
    monaco.Selection.fromPositions(model.getPositionAt(view.anchor), model.getPositionAt(view.caret)),
  );
  editor.setScrollTop(editor.getTopForLineNumber(view.line) - view.top, monaco.editor.ScrollType.Immediate);
  editor.render(); // Monaco scrolls sideways only as far as the lines that it has drawn
  editor.setScrollLeft(view.scrollLeft, monaco.editor.ScrollType.Immediate);
  if (view.hasFocus) editor.focus();
  editor.render();
  scrollTo({ left: scrollX, top: scrollY, behavior: "instant" }); // the reader may have scrolled away from the focus
}

function outdent(
  event: InputEvent,
  editor: monaco.editor.IStandaloneCodeEditor,
  model: monaco.editor.ITextModel,
): void {
  const [selection, ...others] = editor.getSelections() ?? [];
  if (!selection?.isEmpty() || others.length > 0) return;
  const cursor = selection.getPosition();
  const spaces = spacesReplacedBy(event, model.getValue(), model.getOffsetAt(cursor));
  if (spaces > 0) editor.setSelection(monaco.Selection.fromPositions(cursor.delta(0, -spaces), cursor));
}

function focusAt(editor: monaco.editor.IStandaloneCodeEditor, element: HTMLElement, cursor: Cursor): void {
  const position = editor.getModel()!.getPositionAt(cursor.offset);
  const { Immediate } = monaco.editor.ScrollType;
  editor.setPosition(position);
  editor.render(); // Monaco scrolls sideways only as far as the lines that it has drawn
  editor.revealPosition(position, Immediate);
  editor.focus();
  const inEditor = () => editor.getTopForLineNumber(position.lineNumber) - editor.getScrollTop();
  const line = {
    top: () => element.getBoundingClientRect().top + inEditor(),
    scrollBy(pixels: number) {
      editor.layout(); // the box may have changed since Monaco measured it
      editor.setScrollTop(editor.getScrollTop() + pixels, Immediate);
    },
  };
  holdLine(element, line, cursor.top);
}

const input: monaco.editor.IEditorOptions = {
  // A page cannot detect a screen reader, so Monaco must always expose its text.
  accessibilitySupport: "on",
  // Keyboard extensions such as Vimium leave the keys to a text area, but not to a `div` with an edit context.
  editContext: false,
  pasteAs: { enabled: false }, // code is always pasted as plain text, and at once
  // The light editor closes nothing, and the reader cannot know which of the two takes the next key.
  autoClosingBrackets: "never",
  autoClosingQuotes: "never",
  autoClosingComments: "never",
  autoSurround: "never",
};

/** Code in the editor looks as it did on the page: same font, size, line height and margins. */
function appearance(element: HTMLElement): monaco.editor.IStandaloneEditorConstructionOptions {
  const style = getComputedStyle(element);
  const lead = parseFloat(style.getPropertyValue("--code-lead"));
  return {
    theme: "lightcone",
    fontFamily: style.fontFamily,
    fontSize: parseFloat(style.fontSize),
    lineHeight: parseFloat(style.lineHeight),
    padding: { top: lead, bottom: lead },
    lineDecorationsWidth: "1ch",
    lineNumbersMinChars: 4,
    glyphMargin: false,
    folding: false,
    minimap: { enabled: false },
    overviewRulerLanes: 0,
    overviewRulerBorder: false,
    hideCursorInOverviewRuler: true,
    renderLineHighlight: "none",
    guides: { indentation: false },
    stickyScroll: { enabled: false },
    occurrencesHighlight: "off",
    selectionHighlight: false,
    showUnused: false, // other cells may use these names
    scrollBeyondLastLine: false,
    scrollBeyondLastColumn: 2,
    scrollbar: {
      alwaysConsumeMouseWheel: false,
      useShadows: false,
      horizontalScrollbarSize: 8,
      ignoreHorizontalScrollbarInContentHeight: true,
    },
    fixedOverflowWidgets: true,
    automaticLayout: true,
  };
}

/** In the workbench, the editor helps the reader to find the way through hundreds of lines. */
const forLongCode: monaco.editor.IEditorOptions = {
  wordWrap: "on",
  folding: true,
  lineDecorationsWidth: 0,
  stickyScroll: { enabled: true, maxLineCount: 3, defaultModel: "indentationModel" },
  guides: { indentation: true },
  occurrencesHighlight: "singleFile",
  overviewRulerLanes: 2,
  scrollBeyondLastLine: true,
};

/** The editor is as high as its text, up to this number of lines; then it scrolls. `code.css` has the same number. */
const mostLines = 30;

function fitHeight(editor: monaco.editor.IStandaloneCodeEditor, element: HTMLElement): void {
  const fit = () => {
    const most = mostLines * editor.getOption(monaco.editor.EditorOption.lineHeight);
    element.style.height = `${Math.min(editor.getContentHeight(), most)}px`;
    editor.layout();
  };
  fit();
  editor.onDidContentSizeChange(fit);
}

/** Scrolls the editor and the page to the line of the cursor: a long cell may be higher than the window. */
function showCursor(editor: monaco.editor.IStandaloneCodeEditor): void {
  const line = editor.getPosition()?.lineNumber;
  const element = editor.getDomNode();
  if (line === undefined || element === null) return;
  editor.revealLineInCenter(line, monaco.editor.ScrollType.Immediate);
  if (showFrameAround(element)) return;
  const inEditor = editor.getTopForLineNumber(line) - editor.getScrollTop();
  scrollBy({ top: element.getBoundingClientRect().top + inEditor - innerHeight / 2, behavior: "instant" });
}

const lineDecoration = ({ line, isCall }: Mark): monaco.editor.IModelDeltaDecoration => ({
  range: new monaco.Range(line, 1, line, 1),
  options: {
    isWholeLine: true,
    className: isCall ? null : "lc-failed-line",
    marginClassName: isCall ? "lc-failed-edge" : "lc-failed-line lc-failed-edge",
  },
});

/** The message after the end of the line. */
function messageDecoration(mark: Mark, model: monaco.editor.ITextModel): monaco.editor.IModelDeltaDecoration {
  const line = Math.min(mark.line, model.getLineCount());
  const end = model.getLineMaxColumn(line);
  return {
    range: new monaco.Range(line, end, line, end),
    options: {
      showIfCollapsed: true,
      after: { content: `  ${inlineText(mark)}`, inlineClassName: "lc-failed-message" },
    },
  };
}

/** A run reports only the start of an error, so the marker extends to the end of the line. */
const marker = ({ line, column, message }: Mark): monaco.editor.IMarkerData => ({
  severity: monaco.MarkerSeverity.Error,
  message,
  startLineNumber: line,
  startColumn: column ?? 1,
  endLineNumber: line,
  endColumn: Number.MAX_SAFE_INTEGER,
});
