import { useContext, useState } from "react";
import { fragmentOf } from "../../session/carried-work.ts";
import type { ExerciseData } from "../../session/lesson.ts";
import { diff } from "../../session/saved-work/merge.ts";
import { copy } from "../../ui/clipboard.ts";
import { exerciseAnchor } from "../../ui/page/anchors.ts";
import { EmbedContext } from "../../ui/page/embed-context.ts";
import { TextToCopy } from "../../ui/page/note.tsx";
import { StuckPanel } from "../../ui/stuck/stuck-panel.tsx";
import { DiffView } from "../saved-work/diff-view.tsx";
import { Html } from "./html.tsx";

const words = {
  diff: "Lines with − are only in your code, and lines with + only in the solution.",
  copy: "Copy a link to ask for help",
  copied: "The link is copied. It opens this exercise with your code, so send it to someone who can help.",
  notCopied: "The browser did not allow copying, so copy the link below.",
  tooLong: "Your code is too long for a link. Send the code itself instead.",
} as const;

type Props = { readonly exercise: ExerciseData; readonly answer: string };

/** What "Stuck?" offers in an exercise. */
export function Help(props: Props) {
  const { hintsHtml, gradedNote } = props.exercise;
  const isEmbedded = useContext(EmbedContext); // its footer has the link already
  return (
    <StuckPanel
      hints={hintsHtml.map((html) => (
        <Html key={html} html={html} />
      ))}
      solution={!gradedNote && <Solution {...props} />}
      choices={!gradedNote && !isEmbedded && <HelpLink key={props.answer} {...props} />}
    />
  );
}

/** The reference solution as a difference from the reader's code, and why it works. */
function Solution({ exercise: { solution, explanationHtml }, answer }: Props) {
  return (
    <div className="lc-solution">
      <p className="lc-remark">{words.diff}</p>
      <DiffView
        lines={diff(answer.trimEnd(), solution.trimEnd())}
        label="Changes from your code to the solution"
      />
      {explanationHtml && <Html html={explanationHtml} className="lc-why-it-works" />}
    </div>
  );
}

function HelpLink({ exercise: { id, start }, answer }: Props) {
  const [outcome, setOutcome] = useState<{ readonly text: string; readonly link?: string } | null>(null);
  async function copyLink() {
    const fragment =
      answer === start ? `#${exerciseAnchor(id)}` : fragmentOf({ id, source: answer, inputs: {} });
    if (fragment === null) return setOutcome({ text: words.tooLong });
    const link = location.origin + location.pathname + fragment;
    setOutcome((await copy(link)) ? { text: words.copied } : { text: words.notCopied, link });
  }
  return (
    <>
      <button type="button" className="lc-button" onClick={() => void copyLink()}>
        {words.copy}
      </button>
      <div role="status">{outcome && <p className="lc-remark">{outcome.text}</p>}</div>
      {outcome?.link && <TextToCopy label="Link with your code" text={outcome.link} />}
    </>
  );
}
