/** Partitions in a sequence diagram. */
import type { ExecutionCut, ExecutionEnvelope } from "@lightcone/simulation";
import { inOneLanguage } from "@lightcone/base";
import { severs } from "@lightcone/simulation/parts";
import { nodeName } from "../../words/message.ts";
import { namesOrCount } from "../../words/wording.ts";
import type { Staging } from "../staging.ts";
import type { Arrow } from "./arrows.ts";
import type { Columns } from "./columns.ts";

/** The lines of the actors on both sides of a cut. */
export const sidesOf = ({ all }: Columns, { from, to }: ExecutionCut): number[][] =>
  [from, to].map((side) => all.filter(({ node }) => node !== null && side.includes(node)).map(({ x }) => x));

export const isSentDuring = ({ since, until }: ExecutionCut, { sentAt }: ExecutionEnvelope): boolean =>
  sentAt >= since && sentAt < (until ?? Infinity);

/** The position of the wall that represents a cut; null if an arrow would go through it. */
export function wallOf(
  { execution }: Staging,
  columns: Columns,
  arrows: readonly Arrow[],
  cut: ExecutionCut,
): number | null {
  const [left, right] = sidesOf(columns, cut).sort((a, b) => a[0]! - b[0]!);
  const last = Math.max(...left!);
  const next = Math.min(...right!);
  if (!cut.both || Math.abs(next - last - columns.gap) > 1) return null;
  const x = (last + next) / 2;
  const passes = ({ envelope, from, to, end }: Arrow) => {
    const sent = execution.envelopes[envelope]!;
    // A cut can hold a message back, and deliver it after the repair.
    const isStopped = severs(cut, sent) && (end === "lost" || end === "open");
    return isSentDuring(cut, sent) && !isStopped && columns.xOf(from) < x !== columns.xOf(to) < x;
  };
  return arrows.some(passes) ? null : x;
}

export function cutWords({ execution, t }: Staging, { from, to }: ExecutionCut, isEnd: boolean): string {
  const side = (nodes: readonly number[]) =>
    namesOrCount(
      nodes.map((node) => nodeName(execution, node)),
      3,
      t,
    );
  return inOneLanguage(() => t(isEnd ? "canReach" : "cannotReach", { from: side(from), to: side(to) }));
}
