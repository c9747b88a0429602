/** What a scene says about the reader's last change, in place of a step's caption. */
import type { Weakening } from "@lightcone/diagrams/executions";
import type { Play, PlayRefusal } from "../../session/play/play.ts";

/** The reason of a refusal, without the simulator's advice on how to change the code. */
export function refusalWords(refused: PlayRefusal): string {
  const reason = refused.reason ?? refused.message;
  if (!refused.isOfKeptFaults && refused.code === "stalled")
    return `${reason} Look for an endless loop in the code that this move runs.`;
  return `${refused.isOfKeptFaults ? "The saved faults cannot be applied." : "That is not possible."} ${reason}`;
}

/** The assumptions that a changed run has given up; null if it keeps to the model. */
export function weakeningWords({ failures, loss, duplication }: Weakening): string | null {
  const givenUp = [
    failures && "nodes fail",
    loss && "messages get lost",
    duplication && "messages arrive twice",
  ];
  const broken = givenUp.filter(Boolean).join(" and ");
  return broken === "" ? null : `Beyond the model: ${broken}`;
}

/** Qualifies the sentence of a failed check while the picture shows another run. */
export function otherRunWords({ picture, part, changes }: Play): string | null {
  if (picture.failingEvent === undefined) return null;
  if (changes !== null) return "That is about the run before your change.";
  if (!part?.of) return null;
  return picture.shrinking === "done"
    ? "That is about the shrunk run. This is the run before shrinking."
    : "That is about the run before shrinking. This is the shrunk run.";
}
