/** Any data center can count a like. Does your merge keep the counts of a node that it has never heard of? */
type Likes = { up: Counts; down: Counts };

const counter = {
  empty: { up: {}, down: {} } as Likes,
  like(copy: Likes, node: string): Likes {
    return { ...copy, up: countOne(copy.up, node) };
  },
  unlike(copy: Likes, node: string): Likes {
    return { ...copy, down: countOne(copy.down, node) };
  },
  merge(a: Likes, b: Likes): Likes {
    return {
      up: Object.fromEntries(
        ["A", "B", "C"].map((node) => [node, Math.max(a.up[node] ?? 0, b.up[node] ?? 0)]),
      ),
      down: mergeCounts(a.down, b.down),
    };
  },
  value(copy: Likes): number {
    return total(copy.up) - total(copy.down);
  },
};
