/** The rule for causal delivery, in every conversation of a few posts. */
import { explore, type TransitionSystem } from "lightcone/checkers";
import { claim, type Claim } from "lightcone/protocols/claims";

type Post = {
  readonly sender: number;
  /** The vector that the rule reads. */
  readonly seen: readonly number[];
  /** The posts that the sender had delivered. Only the property reads them. */
  readonly after: readonly number[];
};

/** A post is named by its index. Any post that the rule allows may be delivered next. */
type Conversation = { readonly posts: readonly Post[]; readonly delivered: readonly (readonly number[])[] };

function conversations(nodeCount: number, postCount: number): TransitionSystem<Conversation> {
  const nodes = Array.from({ length: nodeCount }, (_, node) => node);

  const next = ({ posts, delivered }: Conversation) =>
    delivered.flatMap((own, node) => {
      const counts = nodes.map((sender) => own.filter((id) => posts[id]!.sender === sender).length);
      const delivering = (id: number) => delivered.with(node, [...own, id].sort());
      const steps = posts.flatMap(({ seen }, id) =>
        !own.includes(id) && seen.every((count, sender) => count <= counts[sender]!)
          ? [{ label: `${node} delivers ${id}`, state: { posts, delivered: delivering(id) } }]
          : [],
      );
      if (posts.length === postCount) return steps;
      const post = { sender: node, seen: counts, after: own };
      const state = { posts: [...posts, post], delivered: delivering(posts.length) };
      return [...steps, { label: `${node} posts`, state }];
    });

  return {
    initial: [{ posts: [], delivered: nodes.map(() => []) }],
    next,
    always: {
      "no post is delivered before one that its sender had seen": ({ posts, delivered }) =>
        delivered.every((own) => own.every((id) => posts[id]!.after.every((cause) => own.includes(cause)))),
    },
    eventually: {
      "all nodes deliver all posts": ({ delivered }) => delivered.every((own) => own.length === postCount),
    },
  };
}

export const claims: readonly Claim[] = [
  claim({
    id: "broadcast.causal-order",
    sentence:
      "If a node holds a message back until its own counts have reached the message's vector, messages are delivered in causal order, and none waits forever.",
    source: {
      author: "Kenneth Birman, André Schiper and Pat Stephenson",
      title: "Lightweight causal and atomic group multicast",
      venue: "ACM Transactions on Computer Systems 9(3)",
      year: 1991,
    },
    published: [{ at: { nodes: 3, posts: 3 }, figures: { violations: 0 } }],
    tolerance: { grade: "G0" },
    defaults: { nodes: 3, posts: 3 },
    compute({ nodes, posts }) {
      const { verdict, checked } = explore(conversations(nodes, posts));
      const violations = { ok: 0, illegal: 1, unknown: NaN }[verdict.kind];
      return { figures: { violations: { value: violations } }, checked };
    },
  }),
];
