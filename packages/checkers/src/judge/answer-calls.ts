/** What the answer to an exercise has done in a failing run: the lines that made calls, and the node that ran them. */
import type { Run } from "@lightcone/simulation";
import type { Finding } from "./judgment.ts";

const listCalls = ({ trace }: Run, failing: number) =>
  trace.answerCalls.filter(({ event }) => event <= failing);

export function findCallingLines(run: Run, failing: number): Pick<Finding, "lines"> {
  const lines = [...Map.groupBy(listCalls(run, failing), ({ line }) => line)]
    .map(([line, calls]) => {
      const { request } = calls[0]!;
      const count = calls.filter((call) => call.request === request).length;
      return { line, request, count, others: calls.length - count };
    })
    .sort((a, b) => a.line - b.line);
  return lines.length === 0 ? {} : { lines };
}

/** Undefined if several nodes have made calls with the answer's code, since any of them may have done wrong. */
export function findCallingNode(run: Run, failing: number): string | undefined {
  const [node, other] = new Set(listCalls(run, failing).map(({ event }) => run.trace.events.node.at(event)));
  return node === undefined || other !== undefined ? undefined : run.names[node];
}
