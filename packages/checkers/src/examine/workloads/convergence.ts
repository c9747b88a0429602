/** Broadcasts, sets and counters may be stale while the test runs, but every node must be right at the end. */
import type { Value } from "@lightcone/simulation";
import { canonicalText } from "@lightcone/simulation/parts";
import { brief } from "../../specifications/specification.ts";
import { grouped } from "../../transactions/phrases.ts";
import { counted, some } from "../phrases.ts";
import { possibleSums, tooManySums } from "../possible-sums.ts";
import { checkOf, type Judged } from "./check.ts";
import { cite, isOk, named, type Request } from "./requests.ts";

/** The last final read at each node, and why these reads may not show the whole system. */
function finalReads(requests: readonly Request[]): { finals: Request[]; doubt: string | null } {
  const all = named(requests, "read").filter(({ isFinal }) => isFinal);
  const last = [...new Map(all.map((read) => [read.node ?? read.client, read])).values()];
  if (last.length === 0)
    return { finals: [], doubt: "The history has no final reads. Let the test run to its end." };
  const silent = last.find((read) => !isOk(read));
  const doubt = silent && `The final ${cite(silent)} did not succeed, so the state of that node is unknown.`;
  return { finals: last.filter(isOk), doubt: doubt ?? null };
}

export function judgeCounter(requests: readonly Request[]): Judged {
  const { finals, doubt } = finalReads(requests);
  const adds = named(requests, "add").filter(({ type }) => type !== "fail");
  const amounts = adds.map((add) => ({ amount: add.argument as number, isOpen: !isOk(add) }));
  const isPossible = possibleSums(0, amounts);
  const sum = amounts.reduce((total, { amount, isOpen }) => (isOpen ? total : total + amount), 0);
  const open = amounts.filter(({ isOpen }) => isOpen).length;
  const unknown = `${counted(open, "addition")} with an unknown outcome`;
  const wrong = finals
    .filter(({ result }) => isPossible?.(result) === false)
    .map(
      (read) =>
        `The final ${cite(read)} returned ${brief(read.result)}, but the acknowledged additions sum to ${sum}${open === 0 ? "" : `, and the ${unknown} cannot explain the difference`}.`,
    );
  const success = `Every final read is the sum of the acknowledged additions, ${sum}${open === 0 ? "" : `, apart from ${unknown}`}.`;
  return { checks: [checkOf("convergence", wrong, success, isPossible === null ? tooManySums : doubt)] };
}

/** An element, and the first reply that proved it to be in the set. */
type Known = { readonly value: Value; readonly proof: Request };

const elementsOf = ({ result }: Request) => (result ?? []) as readonly Value[];

export function judgeSet(requests: readonly Request[]): Judged {
  const adds = new Map<string, Request>();
  for (const add of requests.filter(({ f }) => f !== "read")) {
    const id = canonicalText(add.argument);
    if ((adds.get(id)?.type ?? "fail") === "fail") adds.set(id, add);
  }
  const known = new Map<string, Known>();
  const invented = new Map<string, string>();
  for (const proof of requests.filter(isOk).sort((a, b) => a.ended - b.ended))
    for (const value of proof.f === "read" ? elementsOf(proof) : [proof.argument]) {
      const id = canonicalText(value);
      if (known.has(id) || invented.has(id)) continue;
      const problem = problemOfOrigin(proof, adds.get(id));
      if (problem === null) known.set(id, { value, proof });
      else invented.set(id, `${cite(proof)} returned ${brief(value)}, ${problem}.`);
    }
  const { finals, doubt } = finalReads(requests);
  const lost = finals.flatMap((read) => lossIn(read, known));
  const success = `Every final read has every value that was acknowledged or read before (${grouped(known.size)} in all).`;
  return {
    checks: [
      checkOf("convergence", lost, success, doubt),
      checkOf("integrity", [...invented.values()], "Reads return only values that clients sent."),
    ],
    notes:
      lost.length === 0 && doubt === null ? latencyNotes(named(requests, "read").filter(isOk), known) : [],
  };
}

/** Why `update` cannot be the origin of a value that `read` returned, as the end of a sentence; null if it can. */
export function problemOfOrigin(read: Request, update: Request | undefined): string | null {
  if (update === undefined) return "which no client sent";
  if (update.type === "fail") return `although ${cite(update)} failed`;
  return update.invoked > read.ended ? `before ${cite(update)} began` : null;
}

function lossIn(read: Request, known: ReadonlyMap<string, Known>): string[] {
  const found = new Set(elementsOf(read).map(canonicalText));
  const lost = [...known].flatMap(([id, each]) =>
    each.proof.ended < read.invoked && !found.has(id) ? [each] : [],
  );
  if (lost.length === 0) return [];
  const { proof, value } = lost[0]!;
  const shown = proof.f === "read" ? `had returned ${brief(value)}` : "was acknowledged";
  return [
    `The final ${cite(read)} lacks ${some(lost.map((each) => each.value))}, although ${cite(proof)} ${shown}.`,
  ];
}

/** Jepsen's stable latency: from the moment at which an element is known to the start of the last read without it. */
function latencyNotes(reads: readonly Request[], known: ReadonlyMap<string, Known>): string[] {
  if (known.size === 0 || reads.some(({ invokedAt }) => invokedAt === undefined)) return [];
  const neverMissed = new Map(known);
  const delaysMs: number[] = [];
  for (const read of reads.toReversed()) {
    const found = new Set(elementsOf(read).map(canonicalText));
    for (const [id, { proof }] of neverMissed) {
      if (found.has(id)) continue;
      neverMissed.delete(id);
      delaysMs.push(Math.max(0, Math.floor((read.invokedAt! - (proof.endedAt ?? Infinity)) / 1000)));
    }
  }
  const all = [...Array<number>(neverMissed.size).fill(0), ...delaysMs].sort((a, b) => a - b);
  return [
    `The time until every read returned a value (its stable latency) had a median of ${grouped(all[all.length >> 1]!)} ms and a maximum of ${grouped(all.at(-1)!)} ms.`,
  ];
}
