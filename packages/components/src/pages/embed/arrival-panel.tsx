/** Tells the reader that work has arrived with a link, or asks which version to use. */
import { useState } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { focusCell } from "../../ui/shortcuts/focus-cell.ts";
import { DiffView } from "../../lesson/saved-work/diff-view.tsx";
import { diff } from "../../session/saved-work/merge.ts";
import type { Conflicts } from "./arrival.ts";
import { Note, TextToCopy } from "../../ui/page/note.tsx";

type Asked = {
  readonly kind: "asked";
  readonly conflicts: Conflicts;
  readonly hasCode: boolean;
  readonly leftOut: number;
  readonly take: () => void;
  readonly keep: () => void;
};
type Taken = { readonly kind: "taken"; readonly hasCode: boolean; readonly leftOut: number };
type Refused = { readonly kind: "refused"; readonly message: string; readonly source: string | null };
type Outcome = Asked | Taken | Refused;

const words = {
  refused: "The work in the link was not opened",
  code: "The code in the link",
  taken: "The work from the link is here",
  notRun: "The code came with the link and has not run. Read it first if somebody else sent you the link.",
  onlyInputs: "The inputs have the values that came with the link.",
  leftOut: "The link also has values of inputs that this lesson does not allow. They were left out.",
  asked: "You already have saved work here",
  choose: "The link has other work. Nothing has been changed yet.",
  diff: "Lines with − are in your saved code, and lines with + in the link. If you use the link’s code, yours stays under “Other versions” in the menu.",
  diffLabel: "Your saved code and the code in the link",
  input: ({ label, saved, carried }: Conflicts["inputs"][number]) =>
    `${label} is ${saved} here and ${carried} in the link.`,
  take: "Use the work from the link",
  keep: "Keep my saved work",
} as const;

/** The panel of an earlier link would describe work that the next one may replace. */
let removePanel: (() => void) | null = null;

/** Shows the panel at the top of a cell, or without one, at the top of the page. */
export function showArrival(cell: HTMLElement | null, outcome: Outcome): void {
  removePanel?.();
  const place = document.createElement("div");
  place.className = "lc-arrival";
  (cell ?? document.querySelector(".prose") ?? document.body).prepend(place);
  const root = createRoot(place, { identifierPrefix: "arrival" });
  removePanel = () => {
    removePanel = null;
    root.unmount();
    place.remove();
  };
  const close = () => {
    if (cell) focusCell(cell);
    removePanel?.();
  };
  flushSync(() => root.render(<Panel first={outcome} onClose={close} />));
  place.scrollIntoView({ behavior: "instant" });
}

function Panel({ first, onClose }: { readonly first: Outcome; readonly onClose: () => void }) {
  const [outcome, setOutcome] = useState(first);
  switch (outcome.kind) {
    case "refused":
      return (
        <Note title={words.refused} onClose={onClose}>
          <p>{outcome.message}</p>
          {outcome.source !== null && <TextToCopy label={words.code} text={outcome.source} />}
        </Note>
      );
    case "taken":
      return (
        <Note title={words.taken} onClose={onClose}>
          <p>{outcome.hasCode ? words.notRun : words.onlyInputs}</p>
          {outcome.leftOut > 0 && <p>{words.leftOut}</p>}
        </Note>
      );
    case "asked": {
      const take = () => {
        outcome.take();
        setOutcome({ kind: "taken", hasCode: outcome.hasCode, leftOut: outcome.leftOut });
      };
      const keep = () => {
        outcome.keep();
        onClose();
      };
      return (
        <Note title={words.asked} onClose={onClose}>
          <Differences {...outcome.conflicts} />
          <p className="lc-choices">
            <button type="button" className="lc-button lc-button-main" onClick={take}>
              {words.take}
            </button>
            <button type="button" className="lc-button" onClick={keep}>
              {words.keep}
            </button>
          </p>
        </Note>
      );
    }
  }
}

function Differences({ code, inputs }: Conflicts) {
  return (
    <>
      <p>
        {words.choose} {inputs.map(words.input).join(" ")}
      </p>
      {code !== null && (
        <>
          <p>{words.diff}</p>
          <DiffView lines={diff(code.saved, code.carried)} label={words.diffLabel} />
        </>
      )}
    </>
  );
}
