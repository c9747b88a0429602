/** Arranges a tree in a grid. The longest branch is straight, so that a chain of blocks looks like a chain. */

export type Item = {
  readonly id: string;
  readonly parent: string | null;
  /** Whether it must not be folded away. */
  readonly matters: boolean;
};

export type Placed = {
  readonly id: string;
  readonly level: number;
  readonly lane: number;
  /** The nearest ancestor that is drawn, and the number of items between the two. */
  readonly parent: Placed | null;
  readonly skipped: number;
};

/**
 * Places the items on at most `most` levels, preferring those with items that matter, with forks and with ends.
 * Items on a cycle have no root, and are left out.
 */
export function placeTree(items: readonly Item[], most: number): Placed[] {
  const children = new Map<string | null, Item[]>([
    [null, []],
    ...items.map(({ id }): [string, Item[]] => [id, []]),
  ]);
  for (const item of items) (children.get(item.parent) ?? children.get(null)!).push(item);
  const below = ({ id }: Item) => children.get(id)!;
  const layers: Item[][] = [];
  for (let layer = children.get(null)!; layer.length > 0; layer = layer.flatMap(below)) layers.push(layer);
  const heights = new Map<Item, number>();
  for (const item of layers.flat().reverse()) {
    const [tallest] = below(item).sort((a, b) => heights.get(b)! - heights.get(a)!);
    heights.set(item, tallest ? heights.get(tallest)! + 1 : 0);
  }
  const weightOf = (layer: readonly Item[], depth: number) =>
    depth === 0
      ? 3
      : layer.some(({ matters }) => matters)
        ? 2
        : Number(layer.some((item) => below(item).length !== 1));
  const depths = layers
    .map((layer, depth) => ({ depth, weight: weightOf(layer, depth) }))
    .sort((a, b) => b.weight - a.weight || b.depth - a.depth)
    .slice(0, most)
    .map(({ depth }) => depth)
    .sort((a, b) => a - b);

  const placed: Placed[] = [];
  const freeLanes = depths.map(() => 0);
  const open = children
    .get(null)!
    .map((item) => ({ item, depth: 0, parent: null as Placed | null }))
    .reverse();
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    const { item, depth, parent } = next;
    const level = depths.indexOf(depth);
    if (level !== -1) {
      const ahead = freeLanes.filter(
        (_, other) => other >= level && depths[other]! <= depth + heights.get(item)!,
      );
      const lane = Math.max(parent?.lane ?? 0, ...ahead);
      freeLanes[level] = lane + 1;
      placed.push({ id: item.id, level, lane, parent, skipped: depth - (depths[level - 1] ?? -1) - 1 });
    }
    for (const child of [...below(item)].reverse())
      open.push({ item: child, depth: depth + 1, parent: level === -1 ? parent : placed.at(-1)! });
  }
  return placed;
}
