import { cellMessages } from "@lightcone/base";
import { useEffect, useEffectEvent, useId, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { takeEarlyKeys } from "../../ui/shortcuts/early-keys.ts";
import type { Editor, EditorOptions, WantedPlace } from "../../ui/editor.ts";
import { openEditor, type EditorStatus } from "../../editor/open-editor.ts";
import { useNotebook } from "../../ui/page/context.ts";
import { useStepMark } from "../../ui/page/step-marks.ts";
import { useIsPrinting } from "../../ui/use-printing.ts";
import { CodeLines } from "./code-lines.tsx";
import { useMarks } from "./use-marks.ts";
import type { Entry } from "./use-click-to-edit.ts";
import { useMessages } from "../../ui/page/language.tsx";

export type EditorSlotProps = {
  readonly cell: string;
  readonly name: string;
  readonly source: string;
  /** The number of lines at the top that are hidden until the reader asks for them. */
  readonly foldedLines?: number;
  /** The editor shows this place whenever it is a new object. */
  readonly wanted: WantedPlace | null;
  /** The click that has opened the editor. */
  readonly entry?: Entry | null;
  /** Whether the editor fills a pane of the workbench. */
  readonly fillsPane?: boolean;
  readonly onLeave: () => void;
};

/** Opens an editor, and keeps it up to date. Paper gets a listing, because an editor draws only the lines in view. */
export function EditorSlot({
  cell,
  name,
  source,
  foldedLines = 0,
  wanted,
  entry = null,
  fillsPane = false,
  onLeave,
}: EditorSlotProps) {
  const t = useMessages(cellMessages);
  const { session, project, state } = useNotebook(cell);
  const marks = useMarks(state, cell);
  const step = useStepMark(cell, source);
  const isPrinting = useIsPrinting();
  const host = useRef<HTMLDivElement>(null);
  const hint = useId();
  const editor = useRef<Editor>(null);
  const [status, setStatus] = useState<EditorStatus>({ hint: "editorLoading", isFinal: false });
  const [isUnfolded, setUnfolded] = useState(false);
  // Lines that have been shown stay shown. Otherwise they would vanish under the cursor when the reader takes back an edit.
  const showsAllLines = foldedLines === 0 || (wanted !== null && wanted.line <= foldedLines);
  if (showsAllLines && !isUnfolded) setUnfolded(true);
  const folded = isUnfolded ? 0 : foldedLines;
  const unfold = () => {
    const { top } = host.current!.getBoundingClientRect();
    flushSync(() => setUnfolded(true));
    editor.current!.focus({ offset: 0, top });
  };

  const open = useEffectEvent((element: HTMLElement): Editor => {
    const options: EditorOptions = {
      cell,
      source,
      label: t("editorLabel", { name }),
      labelLanguage: t.mark("editorLabel").lang,
      describedBy: hint,
      project,
      fillsPane,
      onChange: (changed) => project.edit(cell, changed),
      onEnterFold: () => setUnfolded(true),
      onBlur: session.save,
      onLeave,
    };
    return openEditor(element, options, setStatus);
  });
  const unusedEntry = useRef(entry);
  const takeFocus = useEffectEvent(() => {
    const click = unusedEntry.current;
    unusedEntry.current = null; // an editor that opens again must not type the same text again
    if (wanted !== null || (click === null && !isAwaited(host.current!, fillsPane))) return;
    editor.current!.focus(click ?? undefined);
    const typed = click?.typed ?? takeEarlyKeys();
    // In a narrow window, the task may hide the code, which then cannot take the focus.
    if (typed !== "" && host.current!.contains(document.activeElement)) editor.current!.type(typed);
  });
  // React runs the effects of a click or a key before the next event, so the editor has the focus for the next key.
  useEffect(() => {
    const opened = open(host.current!);
    editor.current = opened;
    return () => opened.dispose();
  }, [project]);
  useEffect(() => editor.current!.setValue(source), [project, source]);
  useEffect(() => editor.current!.fold(folded), [project, folded]);
  useEffect(() => editor.current!.mark(marks), [project, marks]);
  useEffect(() => editor.current!.markStep(step), [project, step]);
  useEffect(() => editor.current!.reveal(wanted), [project, wanted]);
  useEffect(() => takeFocus(), [project]);

  return (
    <>
      {folded > 0 && (
        <button type="button" className="lc-unfold" onClick={unfold}>
          {t.node("showImports")}
        </button>
      )}
      <div className="lc-editor" ref={host} data-ready={status.isFinal} />
      {isPrinting && <CodeLines source={source} marks={marks} />}
      <p className="lc-editor-hint" id={hint} data-hint={status.hint}>
        {status.hint === "typesFailed" || status.hint === "editorIncomplete" ? (
          <span role="alert">
            {t.node(status.hint)} {t.node("editorRetry")}
          </span>
        ) : (
          t.node(status.hint)
        )}
      </p>
    </>
  );
}

/** Whether the reader has asked for this editor and is not busy elsewhere. */
function isAwaited(element: HTMLElement, fillsPane: boolean): boolean {
  const { activeElement, body } = document;
  // A workbench opens with the focus in its top line. On a touch screen, the keyboard would hide half of it.
  if (fillsPane)
    return (
      activeElement?.matches("dialog .lc-workbench-head button") === true &&
      !matchMedia("(pointer: coarse)").matches
    );
  return activeElement === body || element.closest(".lc-cell")?.contains(activeElement) === true;
}
