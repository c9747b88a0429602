import { fails, judge, privateSeed } from "lightcone/checkers/judge";
import {
  executionOf,
  type Fault,
  isolate,
  links,
  type NodeView,
  type Run,
  simulate,
  synchronous,
  systemModel,
  uniform,
} from "lightcone/simulation";

type _Receiver = { readonly delivered: readonly string[] };
type _Network = { loss?: number; duplication?: number; faults?: Fault[]; betweenMs?: [number, number] };

const _fruit = ["plum", "kiwi", "kiwi", "mango", "lemon", "plum", "guava", "melon", "peach", "grape"];
const _inOrder = "words are delivered as they were sent";
const _view = ({ delivered }: _Receiver) => ({ delivered: { queue: delivered } });

/** Short lists come first, so that a failure has a small picture. */
const _cases = [3, 3, 3, 1, 5, 10, 10, 10, 10, 10, 10, 10, 0].map((length, i) => ({
  seed: i + 1,
  ofA: _fruit.slice(0, length),
  ofB: _fruit.toReversed().slice(0, i),
}));

function _conditionOf({ loss, faults }: _Network) {
  if (faults) return "On a link that is down for the first two seconds";
  return loss ? "On a link that loses messages" : "On a link that loses nothing";
}

/** Opens a run where the last message to this node is sent. */
function _lastAttempt(run: Run, receiver: string) {
  const { envelopes } = executionOf(run, { limit: Infinity });
  const last = envelopes.findLast(({ to }) => run.names[to] === receiver);
  const shows = run.drawn({
    narrate: ({ node, sent, timeMs }) =>
      sent.some(({ to }) => to === receiver) &&
      Math.round(1000 * timeMs) === last?.sentAt &&
      `At ${Math.round(timeMs)} ms, ${node} sends to ${receiver} for the last time before the deadline.`,
  });
  return { shows, event: last?.sentBy };
}

function _problemIn({ seed, ofA, ofB }: (typeof _cases)[number], network: _Network, withinMs: number) {
  const { loss = 0, duplication = 0, faults = [], betweenMs = [5, 20] } = network;
  const model = systemModel({
    timing: synchronous({ deltaMs: 20 }),
    links: links({ loss, duplication, latency: uniform({ betweenMs }) }),
  });
  const expected = (id: string) => (id === "A" ? ofB : ofA);
  const isInOrder = ({ id, state }: NodeView<_Receiver>) =>
    state.delivered.every((word, i) => word === expected(id)[i]);
  const always = { [_inOrder]: (nodes: readonly NodeView<_Receiver>[]) => nodes.every(isInOrder) };
  const explain = {
    [_inOrder](nodes: readonly NodeView<_Receiver>[]) {
      const { id, state } = nodes.find((node) => !isInOrder(node))!;
      const sent = expected(id).length > 0 ? `“${expected(id).join(", ")}”` : "no words";
      return `${id === "A" ? "B" : "A"} had ${sent} to send, but the words that ${id} delivers begin with “${state.delivered.join(", ")}”.`;
    },
  };
  const runUntil = (timeMs: number) =>
    simulate(
      { ...channel(ofA), always, explain },
      { nodes: 2, model, seed: privateSeed(seed), faults, versions: { B: channel(ofB) }, until: { timeMs } },
    ).drawn({ view: _view });

  const early = runUntil(withinMs);
  const disorder = `“${_inOrder}” is violated.`;
  if (early.violations.length > 0) return fails(disorder, { reason: "order", shows: early });
  for (const { id, state } of early.worldAt(early.metrics.events - 1).nodes) {
    const [count, total] = [state!.delivered.length, expected(id).length];
    if (count < total)
      return fails(
        `${_conditionOf(network)}, ${id} must deliver every word within ${withinMs} ms, but it manages ${count} of ${total}.`,
        {
          reason: "missing",
          ...(network.faults ? _lastAttempt(early, id) : { shows: early }),
        },
      );
  }

  const whole = runUntil(15_000);
  if (whole.violations.length > 0) return fails(disorder, { reason: "order", shows: whole });
  const { messages, envelopes } = executionOf(whole, { limit: Infinity });
  if (
    messages.some(
      (message) => new Set(_fruit.filter((word) => JSON.stringify(message).includes(word))).size > 1,
    )
  )
    return fails("A node packs several words into one message, but a message has room for only one.", {
      reason: "size",
      shows: early,
    });
  if (whole.endedBy === "events" || envelopes.some(({ sentAt }) => sentAt / 1000 > 10_000))
    return fails(
      "All words are delivered, but the nodes don't fall silent within ten seconds. The picture shows how the run begins.",
      {
        reason: "endless",
        shows: runUntil(500),
      },
    );
  return null;
}

function _check(network: _Network, withinMs: number) {
  for (const one of _cases) {
    const problem = _problemIn(one, network, withinMs);
    if (problem) return problem;
  }
  return true;
}

judge(
  {
    "if nothing is lost, the channel works within 100 ms and later falls silent": () => _check({}, 100),
    "it works if messages are duplicated": () => _check({ duplication: 0.3 }, 100),
    "it works if three messages in ten are lost": () => _check({ loss: 0.3 }, 5000),
    "it works after an outage of two seconds": () =>
      _check({ faults: [isolate("A", { atMs: 0, forMs: 2000 })] }, 5000),
    "it works if messages are both lost and duplicated": () => _check({ loss: 0.3, duplication: 0.3 }, 5000),
    "it works if every message takes almost 20 ms": () => _check({ betweenMs: [19, 19.5] }, 100),
  },
  { stopAtFailure: true },
);
