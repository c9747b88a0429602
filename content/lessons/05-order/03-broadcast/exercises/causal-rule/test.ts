import { judge, overInputs, type Picker } from "lightcone/checkers/judge";

const _vectors = (nodes: readonly string[]): Counts[] =>
  nodes.reduce<Counts[]>(
    (vectors, node) => vectors.flatMap((vector) => [0, 1, 2].map((count) => ({ ...vector, [node]: count }))),
    [{}],
  );

/** Posts of the second node that a phone has not delivered yet, with the nodes whose posts it lacks. */
const _cases = [friends, ["Dee", "Eve", "Fay", "Gus"]].flatMap((nodes) => {
  const sender = nodes[1]!;
  return _vectors(nodes).flatMap((seen) =>
    _vectors(nodes)
      .filter((counts) => counts[sender]! <= seen[sender]!)
      .map((counts) => ({
        post: { type: "Post", text: "Yes", sender, seen } as const,
        counts,
        lacks: nodes.filter((node) => counts[node]! < seen[node]!),
      })),
  );
});

const _words = (counts: Counts) =>
  Object.entries(counts)
    .map((entry) => entry.join(" "))
    .join(", ");

function _expect(delivers: boolean, applies: (lacks: string[], sender: string) => boolean) {
  const bad = _cases.find(
    ({ post, counts, lacks }) => applies(lacks, post.sender) && Boolean(causal(post, counts)) !== delivers,
  );
  if (!bad) return true;
  const post = `${bad.post.sender} writes a post after seeing this many from each friend: ${_words(bad.post.seen)}`;
  return `${post}. Another phone has delivered ${_words(bad.counts)}. Your rule ${delivers ? "holds the post back there, although nothing is missing" : "delivers the post there, although an earlier one is missing"}.`;
}

/** A phone that has caught up with the sender, except perhaps for the posts of one node. */
function _anyGroup(pick: Picker) {
  const mostPosts = pick.oneOf([200, 10_000_000]);
  const group = pick.list(2, pick.oneOf([12, 150]), (i) => ({
    node: ["Ann", "Anna", "ann"][i] ?? `Guest${i - 2}`,
    posts: pick.integer(0, mostPosts),
    lead: pick.integer(0, mostPosts),
  }));
  const sender = pick.oneOf(group).node;
  const seen = Object.fromEntries(group.map(({ node, posts }) => [node, posts]));
  const counts = Object.fromEntries(
    group.map(({ node, posts, lead }) => [node, node === sender ? posts : posts + lead]),
  );
  const isBehind = pick.oneOf([false, true]);
  if (isBehind) {
    const { node } = pick.oneOf(group);
    seen[node] = counts[node]! + pick.integer(1, mostPosts);
  }
  return { args: [{ type: "Post", text: "Yes", sender, seen }, counts] as const, expected: !isBehind };
}

judge({
  "in a short conversation, a post waits for earlier posts of its sender": () =>
    _expect(false, (lacks, sender) => lacks.includes(sender)),

  "in a short conversation, a post waits for all posts that its sender had seen": () =>
    _expect(false, (lacks) => lacks.length > 0),

  "in a short conversation, a post waits for nothing else": () =>
    _expect(true, (lacks) => lacks.length === 0),

  "the rule works for any sender, in large groups and long conversations": () =>
    overInputs(causal, _anyGroup),
});
