import { memo, useLayoutEffect, useMemo, useRef, useState, type ClipboardEvent } from "react";
import type { Mark, WantedPlace } from "../editor/editor.ts";
import { useNotebook } from "../page/context.ts";
import { isEdited } from "../session/saved-work/cell-work.ts";
import { useIsCovered } from "../page/covered.ts";
import { CodeLines } from "./code-lines.tsx";
import { EditorSlot } from "./editor-slot.tsx";
import { marksOf } from "./marks.ts";
import { showInListing, useLineLinks } from "../page/show-line.ts";
import { useStepMark } from "../page/step-marks.ts";
import { drawStepBand, scrollToBand } from "../editor/step-band.ts";

export type CodeProps = {
  readonly id: string;
  readonly name: string;
  /** The lesson's own code as highlighted HTML, which is trusted. */
  readonly highlighted: string;
  /** The reader leaves the editor by keyboard. */
  readonly onLeave: () => void;
};

/** The code of a cell, in an editor once the reader opens one, with marks on the lines where runs failed. */
export function Code({ id, name, highlighted, onLeave }: CodeProps) {
  const { session, state } = useNotebook(id);
  const cell = state.cells[id]!;
  const root = useRef<HTMLDivElement>(null);
  const isCovered = useIsCovered();
  const [source, setSource] = useState(cell.source);
  if (!isCovered && source !== cell.source) setSource(cell.source);
  const [wanted, setWanted] = useState<WantedPlace | null>(null);
  useLineLinks((linked, place) => {
    if (linked !== id || isCovered) return setWanted(null);
    root.current!.closest("details")?.setAttribute("open", "");
    if (session.store.get().cells[id]!.editing) setWanted(place);
    else showInListing(root.current!, place);
  });
  // An editor that opened behind a workbench would replace the text that the two share by its older one.
  const [hasEditor, setHasEditor] = useState(false);
  if (cell.editing && !isCovered && !hasEditor) setHasEditor(true);
  if (!cell.editing && hasEditor) setHasEditor(false);
  if (!cell.editing && wanted !== null) setWanted(null);
  const { cells, checks } = state;
  const marks = useMemo(() => marksOf({ cells, checks }, id), [cells, checks, id]);
  const isListing = !(cell.editing && hasEditor);
  const html = isEdited(cell) ? null : highlighted;
  const step = useStepMark(id, source);
  useLayoutEffect(() => {
    if (step === null || !isListing) return undefined;
    const removeBand = drawStepBand(root.current!.querySelectorAll(".line"), step);
    root.current!.querySelectorAll("[data-scrolls=true]").forEach(scrollToBand);
    return removeBand;
  }, [step, isListing, html, marks]);
  return (
    <div className="lc-code" translate="no" ref={root}>
      {isListing ? (
        <Listing source={source} highlighted={html} marks={marks} />
      ) : (
        <EditorSlot cell={id} name={name} source={source} wanted={wanted} onLeave={onLeave} />
      )}
    </div>
  );
}

type ListingProps = {
  readonly source: string;
  readonly highlighted: string | null;
  readonly marks: readonly Mark[];
};

/** The code without an editor. Edited code and code with marks is colored in the browser, with all of its lines. */
const Listing = memo(function Listing({ source, highlighted, marks }: ListingProps) {
  if (highlighted === null || marks.length > 0)
    return <CodeLines source={source} marks={marks} mayScroll={highlighted === null} />;
  return (
    <div
      className="lc-listing"
      onCopy={(event) => copyWithImports(event, source)}
      dangerouslySetInnerHTML={{ __html: highlighted }}
    />
  );
});

/** A copy of all visible code includes the folded imports, so that it runs elsewhere. */
function copyWithImports(event: ClipboardEvent<HTMLElement>, source: string): void {
  const code = event.currentTarget.querySelector("details:not([open]) + pre")?.textContent;
  const plain = (text: string) => text.replace(/\s/g, "");
  if (code == null || !plain(String(getSelection())).endsWith(plain(code))) return;
  event.clipboardData.setData("text/plain", source);
  event.preventDefault();
}
