/** Broadcasts, sets and counters may be stale while the test runs, but every node must be right at the end. */
import { counted, groupDigits } from "@lightcone/base";
import type { Value } from "@lightcone/simulation";
import { canonicalText } from "@lightcone/simulation/parts";
import { brief } from "../../specifications/specification.ts";
import { differenceAmong } from "../differing-reads.ts";
import { some } from "../phrases.ts";
import { possibleSums, tooManySums } from "../possible-sums.ts";
import { checkOf, type Gap, gapOf, type WorkloadChecks } from "./check.ts";
import { cite, type Cited, cited, isOk, named, type Request } from "./requests.ts";

const nodeOrClientOf = ({ node, client }: Request) => node ?? client;

const noFinalReads: Gap = {
  situation: "a final read",
  fact: "The history has no final reads. Let the test run to its end.",
};

const mayBeLate =
  "An update with an unknown outcome may have taken effect just then. Wait for longer before the final reads.";

/** The final reads that must be right, and why they may not show that all nodes agree. */
function finalReads(requests: readonly Request[]): { finals: Request[]; doubt: Cited | Gap | null } {
  const all = named(requests, "read").filter(({ isFinal }) => isFinal);
  const last = [...new Map(all.map((read) => [nodeOrClientOf(read), read])).values()];
  if (last.length === 0) return { finals: [], doubt: noFinalReads };
  const finals = [...new Set([...all.filter(({ isMarkedFinal }) => isMarkedFinal), ...last])].filter(isOk);
  const silent = last.find((read) => !isOk(read));
  if (silent !== undefined)
    return {
      finals,
      doubt: cited`The final ${silent} did not succeed, so the state of that node is unknown.`,
    };
  const difference = citedDifference(last);
  return { finals, doubt: difference && cited`${difference} ${mayBeLate}` };
}

function citedDifference(reads: readonly Request[]): Cited | null {
  const lines: number[] = [];
  const text = differenceAmong(reads, (read) => {
    lines.push(read.line);
    return cite(read);
  });
  return text === null ? null : { text, lines };
}

export function checkCounter(requests: readonly Request[]): WorkloadChecks {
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
        cited`The final ${read} returned ${brief(read.result)}, but the acknowledged additions sum to ${sum}${open === 0 ? "" : `, and the ${unknown} cannot explain the difference`}.`,
    );
  const success = `Every final read is the sum of the acknowledged additions, ${sum}${open === 0 ? "" : `, apart from ${unknown}`}.`;
  const reads = named(requests, "read").filter(isOk);
  const gap = reads.some(({ result }) => result !== 0)
    ? null
    : gapOf("a read of an addition", "No read returned anything but 0.");
  return {
    checks: [
      checkOf(
        "convergence",
        wrong.length > 0 ? wrong : lastingDifference(finals),
        success,
        isPossible === null ? tooManySums : (doubt ?? gap),
      ),
      checkOf("integrity", impossibleReads(reads, adds), "No read exceeds what clients had added.", gap),
    ],
  };
}

/** `lightcone test` waits for longer than this before it repeats final reads that differ. */
const lastingMicroseconds = 1_000_000;

/** A late addition explains a difference between two nodes, but not that both stay where they are. */
function lastingDifference(finals: readonly Request[]): Cited[] {
  const last = [...new Map(finals.map((read) => [nodeOrClientOf(read), read])).values()];
  const repeated = last.flatMap((read) => {
    const first = finals.find((other) => nodeOrClientOf(other) === nodeOrClientOf(read))!;
    return first.result === read.result ? [{ read, sinceAt: first.endedAt ?? Infinity }] : [];
  });
  for (const { read, sinceAt } of repeated) {
    const others = repeated.filter((other) => {
      const untilAt = Math.min(read.invokedAt ?? 0, other.read.invokedAt ?? 0);
      return untilAt - Math.max(sinceAt, other.sinceAt) >= lastingMicroseconds;
    });
    const difference = citedDifference(others.map((other) => other.read));
    if (difference !== null) return [cited`${difference} Both nodes had returned the same before a pause.`];
  }
  return [];
}

/** A stale read may miss any additions, but it cannot have those that were not sent yet. */
function impossibleReads(reads: readonly Request[], adds: readonly Request[]): Cited[] {
  const bounds = { low: 0, high: 0 };
  let next = 0;
  return reads
    .toSorted((a, b) => a.ended - b.ended)
    .flatMap((read) => {
      for (; next < adds.length && adds[next]!.invoked < read.ended; next++) {
        const amount = adds[next]!.argument as number;
        bounds[amount < 0 ? "low" : "high"] += amount;
      }
      const { low, high } = bounds;
      const value = read.result as number;
      return value >= low && value <= high
        ? []
        : cited`${read} returned ${value}, but the additions until then allow only ${low === high ? low : `${low} to ${high}`}.`;
    });
}

/** An element, and the first reply that proved it to be in the set. */
type Known = { readonly value: Value; readonly proof: Request };

const elementsOf = ({ result }: Request) => (result ?? []) as readonly Value[];

export function checkSet(requests: readonly Request[]): WorkloadChecks {
  const adds = new Map<string, Request>();
  for (const add of requests.filter(({ f }) => f !== "read")) {
    const id = canonicalText(add.argument);
    if ((adds.get(id)?.type ?? "fail") === "fail") adds.set(id, add);
  }
  const known = new Map<string, Known>();
  const invented = new Map<string, Cited>();
  for (const proof of requests.filter(isOk).sort((a, b) => a.ended - b.ended))
    for (const value of proof.f === "read" ? elementsOf(proof) : [proof.argument]) {
      const id = canonicalText(value);
      if (known.has(id) || invented.has(id)) continue;
      const problem = problemOfOrigin(proof, adds.get(id));
      if (problem === null) known.set(id, { value, proof });
      else invented.set(id, cited`${proof} returned ${brief(value)}, ${problem}.`);
    }
  const { finals, doubt } = finalReads(requests);
  const lost = finals.flatMap((read) => lossIn(read, known));
  const success = `Every final read has every value that was acknowledged or read before (${groupDigits(known.size)} in all).`;
  const reads = named(requests, "read").filter(isOk);
  const gap = reads.some((read) => elementsOf(read).length > 0)
    ? null
    : gapOf("a read of a value", "No read returned a value.");
  const checks = [
    checkOf("convergence", lost, success, doubt ?? gap),
    checkOf("integrity", [...invented.values()], "Reads return only values that clients sent.", gap),
  ];
  const isTimed = reads.every(({ invokedAt }) => invokedAt !== undefined);
  return checks[0]!.outcome === "valid" && known.size > 0 && isTimed
    ? { checks, stableLatencyMs: stableLatencyOf(reads, known) }
    : { checks };
}

/** Why `update` cannot be the origin of a value that `read` returned, as the end of a sentence; null if it can. */
export function problemOfOrigin(read: Request, update: Request | undefined): Cited | string | null {
  if (update === undefined) return "which no client sent";
  if (update.type === "fail") return cited`although ${update} failed`;
  return update.invoked > read.ended ? cited`before ${update} began` : null;
}

function lossIn(read: Request, known: ReadonlyMap<string, Known>): Cited[] {
  const found = new Set(elementsOf(read).map(canonicalText));
  const lost = [...known].flatMap(([id, each]) =>
    each.proof.ended < read.invoked && !found.has(id) ? [each] : [],
  );
  if (lost.length === 0) return [];
  const { proof, value } = lost[0]!;
  const shown = proof.f === "read" ? `had returned ${brief(value)}` : "was acknowledged";
  return [
    cited`The final ${read} lacks ${some(lost.map((each) => each.value))}, although ${proof} ${shown}.`,
  ];
}

/** Jepsen's stable latency: from the moment at which an element is known to the start of the last read without it. */
function stableLatencyOf(reads: readonly Request[], known: ReadonlyMap<string, Known>) {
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
  return { median: all[all.length >> 1]!, max: all.at(-1)! };
}
