/** Decides which part of a sequence diagram gets the cross of a failure. */
import { linksOf } from "@lightcone/simulation/parts";
import { nodesInConflict } from "../conflict.ts";
import type { Staging } from "../staging.ts";
import type { Beat } from "./beats.ts";

/** The servers whose states are the failure of a check, or the first violation. */
export const blamedStates = (staging: Staging, beat: Beat): readonly number[] =>
  blamedServers(staging, beat).filter((node) => node !== beat.node || !failsWithoutChange(staging, beat));

/** Whether a server fails at a beat, and its state shows nothing of that. Its latest box then belongs to an innocent event. */
export function failsWithoutChange(staging: Staging, beat: Beat): boolean {
  const { node, news, states } = beat;
  if (node === null || !blamedServers(staging, beat).includes(node)) return false;
  const hasHarm = states.some((own) => own.node === node && own.facts.some(({ isHarm }) => isHarm));
  return !hasHarm && !news.some((own) => own.node === node);
}

/** The envelope that fails a check, because its event visibly does nothing else. */
export function blamedMessage(staging: Staging, beat: Beat): number | undefined {
  if (staging.focus === null || !failsWithoutChange(staging, beat)) return undefined;
  return linksOf(staging.execution).sent[beat.event!]!.length === 1 ? beat.sent[0] : undefined;
}

/** A crash has its own mark. */
function blamedServers(staging: Staging, { event }: Beat): readonly number[] {
  const { execution, servers, focus } = staging;
  if (event !== (focus ?? execution.violations[0])?.event) return [];
  const { node, kind } = execution.events[event]!;
  const inConflict = focus?.marked ?? nodesInConflict(staging, event);
  const blamed = focus === null && inConflict.length === 0 ? [node] : inConflict;
  return blamed.filter((each) => servers.includes(each) && (each !== node || kind !== "crash"));
}
