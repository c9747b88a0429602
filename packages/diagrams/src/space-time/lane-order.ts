import { once } from "@lightcone/base";
import type { Execution } from "@lightcone/simulation";

/**
 * The nodes in the order of their lanes. Clients come last, except those that no partition affects and that talk
 * only to the first node's side during partitions: they come first, so that their arrows do not cross the band.
 */
export const laneOrder = once(({ nodes, clients, cuts, envelopes }: Execution): readonly number[] => {
  const all = nodes.map((_, node) => node);
  const members = new Set(cuts.flatMap(({ from, to }) => [...from, ...to]));
  const free = new Set(all.filter((node) => node >= nodes.length - clients && !members.has(node)));
  if (cuts.length === 0 || free.size === 0) return all;
  const staysNear = new Map<number, boolean>();
  for (const { from: client, to: server, sentAt } of envelopes) {
    if (!free.has(client) || staysNear.get(client) === false) continue;
    const cut = cuts.find(({ since, until }) => since <= sentAt && sentAt < (until ?? Infinity));
    if (cut)
      staysNear.set(
        client,
        [cut.from, cut.to].some((side) => side.every((node) => node > server)),
      );
  }
  return [...all.filter((node) => staysNear.get(node)), ...all.filter((node) => !staysNear.get(node))];
});
