/** The rules for the facts that replicas report. */
import { type Invariant, stalled } from "lightcone/checkers/judge";
import { Mistake, type NodeView, type Run } from "lightcone/simulation";
import type { Facts } from "../supplied/cluster.ts";
import type { Controller } from "./controller.ts";
import { type Replica, supplied } from "./replicas.ts";
import { type Answer, groupOf } from "./roles.ts";

function factsOf({ facts }: Answer, { state }: Replica): Facts {
  const given = facts(state);
  if (
    !Number.isInteger(given?.configuration) ||
    !Array.isArray(given.serving) ||
    !given.serving.every(Number.isInteger)
  )
    throw new Mistake(
      `facts returned ${JSON.stringify(given)}: return numbers, as in { configuration: 1, serving: [0, 3] }.`,
    );
  return { configuration: given.configuration, serving: given.serving.toSorted((a, b) => a - b) };
}

const shardWords = (shards: readonly number[]) =>
  shards.length === 0 ? "no shards" : `shard${shards.length === 1 ? "" : "s"} ${shards.join(", ")}`;
const inWords = ({ configuration, serving }: Facts) =>
  `${shardWords(serving)} in configuration ${configuration}`;
const publishedIn = (nodes: readonly NodeView<unknown>[]) =>
  (nodes.find(({ id }) => id === "controller")?.state as Controller | undefined)?.published ?? [];

type Observer = (
  seen: Facts & { node: string; group: string; applied: number; published: string[] },
) => string | null;

export const adviceOnFacts = {
  "only the log changes what a group serves":
    "Replicas agree only on their log. Propose each new configuration or shard, and adopt it in Committed.",
  "a group serves only its own shards":
    "Serve only the shards that the adopted configuration gives to this group, whatever data it stores.",
  "no two groups serve a shard at once":
    "The old owner must stop before it sends the shard, and the new owner must wait for that very copy.",
  "not settled": "Does each group keep asking for the next configuration, skip none, and finish every move?",
};

export function invariants(answer: Answer): Record<string, Invariant<unknown>> {
  const onFacts =
    (create: () => Observer): Invariant<unknown> =>
    () => {
      const observe = create();
      return ({ node, before, after, nodes }) => {
        const old = before as Replica | null;
        const replica = after as Replica;
        if (node === "controller" || (old?.state === replica.state && old?.applied === replica.applied))
          return null;
        return observe({
          ...factsOf(answer, replica),
          node,
          group: groupOf(node),
          applied: replica.applied,
          published: publishedIn(nodes),
        });
      };
    };
  return {
    "only the log changes what a group serves": onFacts(() => {
      const first = new Map<string, { node: string; words: string }>();
      return (seen) => {
        const key = `${seen.group} ${seen.applied}`;
        const words = inWords(seen);
        const earlier = first.get(key) ?? { node: seen.node, words };
        first.set(key, earlier);
        if (earlier.words === words) return null;
        return `${seen.node} serves ${words}, but with the same log entries applied, ${earlier.node} served ${earlier.words}.`;
      };
    }),
    "a group serves only its own shards": onFacts(
      () =>
        ({ node, group, configuration, serving, published }) => {
          const shard = serving.find((each) => published[configuration - 1]?.[each] !== group);
          return shard === undefined
            ? null
            : `${node} serves shard ${shard}, which configuration ${configuration} does not give to ${group}.`;
        },
    ),
    "no two groups serve a shard at once": onFacts(() => {
      // Replicas lag behind, so the one that has applied the most speaks for its group.
      const latest = new Map<string, Parameters<Observer>[0]>();
      return (seen) => {
        if (seen.applied < (latest.get(seen.group)?.applied ?? 0)) return null;
        latest.set(seen.group, seen);
        const rival = [...latest.values()].find(
          (other) => other !== seen && other.serving.some((shard) => seen.serving.includes(shard)),
        );
        if (!rival) return null;
        const shared = seen.serving.filter((shard) => rival.serving.includes(shard));
        return `Two groups serve ${shardWords(shared)} at once: ${seen.node} in configuration ${seen.configuration}, and ${rival.node} in configuration ${rival.configuration}.`;
      };
    }),
  };
}

export const runningAtEnd = (run: Run) => run.worldAt(run.metrics.events - 1).nodes.filter(({ up }) => up);

/** The event at which a running replica first got as far in its log as it is at the end. */
export function latestCommit({ trace: { events }, names }: Run, { id, state }: NodeView<unknown>): number {
  const { applied } = state as Replica;
  return events.state.findIndex(
    (each, event) => names[events.node.at(event)] === id && (each as Replica | null)?.applied === applied,
  );
}

/** In the end, every running replica serves what the last configuration says. */
export function unsettled(answer: Answer, run: Run) {
  const nodes = runningAtEnd(run);
  const published = publishedIn(nodes);
  for (const replica of nodes.filter(({ id }) => id !== "controller")) {
    const { id, state } = replica;
    const serving = [...published.at(-1)!].flatMap((owner, shard) => (owner === groupOf(id) ? shard : []));
    const [found, expected] = [
      factsOf(answer, state as Replica),
      { configuration: published.length, serving },
    ].map(inWords);
    if (found !== expected)
      return stalled(
        run,
        `In the end, ${id} reports that it serves ${found}, but it should serve ${expected}.`,
        {
          reason: "not settled",
          node: id,
          sinceMs: run.options.untilMs - 4_000,
          supplied,
          event: latestCommit(run, replica),
        },
      );
  }
  return null;
}
