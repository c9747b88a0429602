import { defineDrill, type DrillRandom, field, ringSketch } from "lightcone/checkers/drill";

type Position = { node: string; at: number };

const nodes = ["A", "B", "C", "D"];

/** All positions, clockwise from the key. */
const walk = (ring: Position[], key: number) => [
  ...ring.filter(({ at }) => at >= key),
  ...ring.filter(({ at }) => at < key),
];
const ownerOf = (ring: Position[], key: number) => walk(ring, key)[0]!;
const named = ({ node, at }: Position) => `${node} at ${at}`;

/** A ring on which one node joins or leaves, so that one to three keys move. */
function changeOf(random: DrillRandom) {
  const holders = random.chance(0.7) ? [...nodes, ...nodes] : nodes;
  const changed = random.pick(nodes);
  const offset = random.integer(1, 7);
  while (true) {
    const free = random.shuffle(Array.from({ length: 16 }, (_, slot) => offset + 6 * slot));
    const positions = holders.map((node) => ({ node, at: free.pop()! })).sort((a, b) => a.at - b.at);
    const keys = free.slice(0, 6).sort((a, b) => a - b);
    const moved = keys.filter((key) => ownerOf(positions, key).node === changed);
    if (moved.length > 0 && moved.length <= 3) return { positions, keys, changed, moved };
  }
}

export default defineDrill((random) => {
  const { positions, keys, changed, moved } = changeOf(random);
  const isJoining = random.chance(0.5);
  const without = positions.filter(({ node }) => node !== changed);
  const before = isJoining ? without : positions;
  const after = isJoining ? positions : without;
  const fate = (key: number) =>
    moved.includes(key)
      ? `Key ${key} moves: the next position was ${named(ownerOf(before, key))}, and is now ${named(ownerOf(after, key))}.`
      : `Key ${key} stays: the next position is ${named(ownerOf(after, key))}, both before and after.`;

  // The last key often has to wrap around.
  const asked = random.pick([random.pick(moved), random.pick(keys), keys.at(-1)!]);
  const way = walk(after, asked);
  const owner = way[0]!;
  const replica = way.find(({ node }) => node !== owner.node)!;
  const route = `Clockwise from ${asked}, you now meet ${way
    .slice(0, way.indexOf(replica) + 1)
    .map(named)
    .join(", then ")}.`;
  const hasLeft = (node: string) => !isJoining && node === changed;
  return {
    question:
      "This ring runs from 0 to 99. Dots are keys, and boxes are positions of nodes. The first node clockwise from " +
      "a key owns it, and the next different node keeps a replica.\n" +
      `Now ${changed} (dashed) ${isJoining ? "joins" : "leaves"} the ring.`,
    picture: ringSketch({ positions, keys, dashed: changed }),
    fields: {
      moved: field.choices({
        label: "Keys that get a new owner",
        options: keys.map(String),
        key: moved.map(String),
        explain: (given) => fate(keys.find((key) => given.includes(`${key}`) !== moved.includes(key))!),
      }),
      owner: field.choice({
        label: `Owner of key ${asked} afterward`,
        options: nodes,
        key: owner.node,
        explain(given) {
          if (hasLeft(given)) return `${given} has left. ${route}`;
          if (given === ownerOf(before, asked).node)
            return `${given} owned it before ${changed} joined. ${route}`;
          if (given === way.at(-1)!.node)
            return `${given} comes first only if you go counterclockwise. ${route}`;
          return `${given} doesn't come first. ${route}`;
        },
      }),
      replica: field.choice({
        label: `Replica of key ${asked} afterward`,
        options: nodes,
        key: replica.node,
        explain(given) {
          if (hasLeft(given)) return `${given} has left. ${route}`;
          if (given === owner.node)
            return `${given} is the owner, so the replica needs a different node. ${route}`;
          return `${given} comes after ${replica.node}. ${route}`;
        },
      }),
    },
    worked:
      `${moved.map(fate).join(" ")} The other keys stay.\n` +
      `${route} So ${owner.node} owns key ${asked}, and ${replica.node} keeps the replica.`,
  };
});
