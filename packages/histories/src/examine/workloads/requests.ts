import type { Value } from "@lightcone/simulation";
import { orderOfEvents } from "../../history/order-of-events.ts";
import { type Pair, pairsOf } from "../../history/pairing.ts";
import type { Listener, Recorded } from "../../history/record.ts";
import { withoutColons } from "../../history/steps.ts";
import { brief, shortened } from "../../specifications/specification.ts";

/** A request of one of Maelstrom's clients, with its reply. Unlike an `Operation`, it may have failed. */
export type Request = {
  readonly f: string;
  readonly client: string;
  readonly node: string | undefined;
  readonly argument: Value;
  readonly type: "ok" | "fail" | "info";
  readonly result: Value;
  readonly error: Value | undefined;
  /** The ranks of its events. Without a completion, they are equal. */
  readonly invoked: number;
  readonly ended: number;
  /** Microseconds; undefined if the file has no times. */
  readonly invokedAt: number | undefined;
  readonly endedAt: number | undefined;
  /** The line of its last event. */
  readonly line: number;
  /** Whether the test sent it after the system had time to recover. */
  readonly isFinal: boolean;
  /** Whether the file says so. Otherwise, `isFinal` is a guess. */
  readonly isMarkedFinal: boolean;
};

/** The requests in the order of their invocations. */
export function requestsOf(records: readonly Recorded[], listener: Listener): Request[] {
  const pairs = [...new Set(pairsOf(records, true))].filter((pair): pair is Pair => pair !== null);
  const ranks = new Map<Recorded, number>();
  orderOfEvents(records, pairs, listener).forEach((place, rank) => ranks.set(records[place]!, rank));
  return pairs
    .map(({ invoke, end }): Request => {
      const last = end ?? invoke;
      const isFinal = invoke.isFinal === true || last.isFinal === true;
      return {
        f: invoke.f ?? "txn",
        client: invoke.process,
        node: invoke.node ?? last.node,
        argument: withoutColons(invoke.value),
        type: last.type === "invoke" ? "info" : last.type,
        result: withoutColons(last.result === undefined ? last.value : last.result),
        error: last.error,
        invoked: ranks.get(invoke)!,
        ended: ranks.get(last)!,
        invokedAt: invoke.at,
        endedAt: last.at,
        line: last.line,
        isFinal,
        isMarkedFinal: isFinal,
      };
    })
    .sort((a, b) => a.invoked - b.invoked);
}

/** Maelstrom waits twice as long before its final requests. */
export const quietMicroseconds = 5_000_000;

/** Maelstrom marks final requests only in some workloads and files. In the others, a pause after the last update shows them. */
export function withFinals(requests: readonly Request[], update: string): readonly Request[] {
  if (requests.some(({ isFinal }) => isFinal)) return requests;
  const last = named(requests, update)
    .sort((a, b) => a.ended - b.ended)
    .at(-1);
  if (last === undefined) return requests;
  return requests.map((request) => ({
    ...request,
    isFinal:
      request.invoked > last.ended &&
      (request.invokedAt ?? Infinity) - (last.endedAt ?? 0) >= quietMicroseconds,
  }));
}

/** After the final reads, `lightcone test` tries whether the nodes still take updates. No read can show these. */
export function withoutLastUpdates(
  requests: readonly Request[],
  update: string | undefined,
): readonly Request[] {
  const end = requests.reduce(
    (last, { f, ended }) => (f === "read" || f === "poll" ? Math.max(last, ended) : last),
    -1,
  );
  return requests.filter(({ f, isFinal, invoked }) => !(f === update && isFinal && invoked > end));
}

export const named = (requests: readonly Request[], f: string): Request[] =>
  requests.filter((request) => request.f === f);

export const isOk = ({ type }: Request): boolean => type === "ok";

/** A request in a sentence, such as "add(3) by client 0 at n1 (line 12)". */
export function cite({ f, argument, client, node, line }: Request): string {
  const at = node === undefined ? "" : ` at ${shortened(node)}`;
  const isWrapped = (f === "send" || f === "poll") && Array.isArray(argument) && Array.isArray(argument[0]);
  const values = isWrapped ? (argument[0] as Value[]).slice(1) : argument === null ? [] : [argument];
  return `${shortened(f)}(${values.map(brief).join(", ")}) by client ${shortened(client)}${at} (line ${line})`;
}

/** A text, and the lines of the requests that it cites. */
export type Cited = { readonly text: string; readonly lines: readonly number[] };

/** A template that cites the requests in it. */
export function cited(
  texts: TemplateStringsArray,
  ...parts: readonly (Request | Cited | string | number | bigint)[]
): Cited {
  const all = parts.map((part): Cited => {
    if (typeof part !== "object") return { text: String(part), lines: [] };
    return "f" in part ? { text: cite(part), lines: [part.line] } : part;
  });
  return {
    text: texts.map((text, index) => text + (all[index]?.text ?? "")).join(""),
    lines: all.flatMap(({ lines }) => lines),
  };
}
