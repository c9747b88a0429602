/** An unchecked answer to a variant survives a reload of its tab, and a look at the lesson. */
import { isDrillAnswer, type DrillAnswer } from "@lightcone/diagrams/drill";
import { databaseName } from "../../session/saved-work/may-have-work.ts";

const keyOf = (name: string) => `${databaseName}-draft-1-${name}`;

export function readDraft(name: string): DrillAnswer | undefined {
  try {
    const draft: unknown = JSON.parse(sessionStorage.getItem(keyOf(name)) ?? "null");
    return isDrillAnswer(draft) ? draft : undefined;
  } catch {
    return undefined;
  }
}

export function keepDraft(name: string, answer: DrillAnswer): void {
  try {
    sessionStorage.setItem(keyOf(name), JSON.stringify(answer));
  } catch {
    // The browser refuses to store data, so the answer stays only in its fields.
  }
}
