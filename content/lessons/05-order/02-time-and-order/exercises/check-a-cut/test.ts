import { fails, judge, overInputs, type Picker } from "lightcone/checkers/judge";
import { merged, vector, type Vector } from "lightcone/protocols/logical-clocks";
import { executionOf, simulate } from "lightcone/simulation";

/** Every cut of a few runs. The arrows decide whether it is consistent. */
const _cuts = [
  [3, 1, 1],
  [3, 2, 2],
  [2, 3, 3],
  [4, 1, 4],
].flatMap(([size = 3, acts = 1, seed = 1]) => {
  const run = simulate(vector({ acts, internalShare: 0 }), { nodes: size, model: steady, seed });
  const { events, envelopes, nodes } = executionOf(run);
  const times = events.map(({ node }, index) => run.worldAt(index).nodes[node]!.state!.time);
  function nameOf(event: number) {
    const node = nodes[events[event]!.node]!;
    return `${node}${times[event]![node]}`;
  }
  const choices = nodes.reduce<number[][]>(
    (chosen, _, node) =>
      chosen.flatMap((last) =>
        events.flatMap((event, index) => (event.node === node ? [[...last, index]] : [])),
      ),
    [[]],
  );
  return choices.map((last) => {
    const isInside = (event: number | null) => event !== null && event <= last[events[event]!.node]!;
    const cut = Object.fromEntries(nodes.map((name, node) => [name, times[last[node]!]!]));
    const early = envelopes.find(({ sentBy, deliveredBy }) => isInside(deliveredBy) && !isInside(sentBy));
    return {
      run,
      cut,
      event: early?.deliveredBy ?? Math.max(...last),
      name: `the cut after ${last.slice(0, -1).map(nameOf).join(", ")} and ${nameOf(last.at(-1)!)}`,
      flaw:
        early &&
        `${nameOf(early.deliveredBy!)} receives a message that is only sent after the cut, at ${nameOf(early.sentBy)}`,
      isRight: early === undefined,
      endsWithDeliveredSend: envelopes.some(
        ({ sentBy, deliveredBy }) => last.includes(sentBy) && isInside(deliveredBy),
      ),
      isAccepted: isConsistent(cut),
    };
  });
});

const _pictureOf = ({ run, cut, event }: (typeof _cuts)[number]) => ({
  event,
  shows: run.drawn({
    as: "space-time",
    view: ({ time }, { self }) => ({ role: `${self}${time[self]}` }),
    narrate({ node, state: { time } }) {
      const side = time[node]! <= cut[node]![node]! ? "before" : "after";
      return `${node}${time[node]} lies ${side} the cut, and has the vector [${Object.values(time).join(", ")}].`;
    },
  }),
});

/** A cut of a run in which nodes have many events between their messages. Here too, the arrows decide. */
function _longCut(pick: Picker) {
  const nodes = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"].slice(0, pick.integer(2, pick.oneOf([6, 26])));
  const mostEvents = pick.oneOf([120, 3, 1_000_000]);
  const start = (node: string): Vector =>
    Object.fromEntries(nodes.map((other) => [other, Number(other === node)]));
  const clocks = Object.fromEntries(nodes.map((node) => [node, [start(node)]]));
  function addEvent(node: string, received: Vector = {}) {
    const before = clocks[node]!.at(-1)!;
    const clock = { ...merged(before, received), [node]: before[node]! + pick.integer(1, mostEvents) };
    return { node, clock, index: clocks[node]!.push(clock) - 1 };
  }
  const arrows = pick.list(1, 8, () => {
    const send = addEvent(pick.oneOf(nodes));
    return { send, receipt: addEvent(pick.oneOf(nodes.filter((node) => node !== send.node)), send.clock) };
  });
  const cut = Object.fromEntries(nodes.map((node) => [node, pick.oneOf(clocks[node]!)]));
  const isInside = ({ node, index }: ReturnType<typeof addEvent>) =>
    index <= clocks[node]!.indexOf(cut[node]!);
  return {
    args: [cut] as const,
    expected: arrows.every(({ send, receipt }) => isInside(send) || !isInside(receipt)),
  };
}

judge({
  "in short runs, every consistent cut is accepted": () => {
    const rejected = _cuts.filter(({ isRight, isAccepted }) => isRight && !isAccepted);
    const [first] = rejected;
    if (!first) return true;
    const isStrict = rejected.every(({ endsWithDeliveredSend }) => endsWithDeliveredSend);
    return fails(
      `You reject ${first.name}, but it's consistent: every message received before it was also sent before it.`,
      {
        reason: first === _cuts[0] ? "start" : isStrict ? "strict" : "other",
        advice: "Nodes needn't be in step. All that matters is whether one knows of an event beyond the cut.",
        ..._pictureOf(first),
      },
    );
  },

  "in short runs, every inconsistent cut is rejected": () => {
    const wrong = _cuts.find(({ isRight, isAccepted }) => !isRight && isAccepted);
    if (!wrong) return true;
    return fails(`You accept ${wrong.name}, but ${wrong.flaw}.`, _pictureOf(wrong));
  },

  "the answer is also right for longer runs and more nodes": () =>
    overInputs(isConsistent, _longCut, { count: 500 }),
});
