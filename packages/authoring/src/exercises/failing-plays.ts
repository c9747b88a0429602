/** What an author needs to know about the plays in which a scene refutes a right answer. */
import { cutText, isRecord } from "@lightcone/base";
import type { Finding } from "@lightcone/contract";
import { type Execution, readExecution } from "@lightcone/simulation";
import { complaintsOf } from "./judgment.ts";

/** The lines of `complaintsOf`, each followed by the facts about its play. */
export const complaintsWithPlays = (findings: readonly Finding[]): string[] =>
  findings.flatMap((finding) => [
    ...complaintsOf({ findings: [finding] }),
    ...[playOf(finding), endOf(finding)].flatMap((line) => (line === null ? [] : `  ${line}`)),
  ]);

export const runOf = ({ shows }: Finding): Execution | null =>
  shows?.type === "execution" ? readExecution(shows.data) : null;

/** The clues name all moves of the opponent. */
const playOf = ({ account }: Finding): string | null =>
  account === undefined ? null : (account.clues ?? "This happens without any move of the opponent.");

/** The results and the last states. A check compares them with something, and its own sentence may hide the difference. */
function endOf(finding: Finding): string | null {
  const run = runOf(finding);
  if (run === null) return null;
  const text = [...repliesIn(run), ...lastStatesIn(run)].join(" ");
  if (text === "") return null;
  return text.length > 300 ? cutText(text, 300) : text;
}

const repliesIn = ({ envelopes, messages, nodes }: Execution): string[] =>
  envelopes.flatMap(({ to, message, fate }) => {
    const { type, id, outcome, result = null } = Object(messages[message]);
    if (fate !== "delivered" || type !== "Reply" || outcome !== "ok") return [];
    const sent = envelopes.filter(({ from }) => from === to).map((one) => Object(messages[one.message]));
    const operation: unknown = sent.find((request) => request.id === id)?.operation;
    const asks = typeof operation === "string" ? ` sends “${operation}” and` : "";
    return `${nodes[to]}${asks} gets ${JSON.stringify(result)}.`;
  });

const lastStatesIn = ({ nodes, clients, events, states }: Execution): string[] =>
  nodes.slice(0, nodes.length - clients).flatMap((name, place) => {
    const last = events.findLast(({ node }) => node === place);
    const state: unknown = last && states[last.after];
    if (!isRecord(state)) return [];
    // Every service has these two.
    const { waitsFor: _calls, resumedAt: _line, ...fields } = state;
    return Object.keys(fields).length === 0 ? [] : `${name} ends with ${JSON.stringify(fields)}.`;
  });

/** A service whose last message to or from another one is lost, and that still waits for it at the end. */
export function waiterIn({ nodes, events, states, envelopes }: Execution) {
  return nodes.flatMap((node, place) => {
    const last = events.findLast((event) => event.node === place);
    const { waitsFor = [] }: { waitsFor?: readonly string[] } = Object(last && states[last.after]);
    const callee = waitsFor.find((name) => {
      const link = [place, nodes.indexOf(name)];
      return envelopes.findLast(({ from, to }) => link.includes(from) && link.includes(to))?.fate === "lost";
    });
    return callee === undefined || last?.kind === "crash" ? [] : { node, callee };
  })[0];
}
