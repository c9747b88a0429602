import { fails, judge, overInputs, type Picker } from "@lightcone/checkers/judge";
import { merged, vector, type Vector } from "@lightcone/protocols/logical-clocks";
import { executionOf, simulate } from "@lightcone/simulation";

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
    return {
      run,
      text: nodes.map((name) => `${name} at [${Object.values(cut[name]!).join(", ")}]`).join(", "),
      isRight: envelopes.every(({ sentBy, deliveredBy }) => !isInside(deliveredBy) || isInside(sentBy)),
      endsWithDeliveredSend: envelopes.some(
        ({ sentBy, deliveredBy }) => last.includes(sentBy) && isInside(deliveredBy),
      ),
      isAccepted: isConsistent(cut),
    };
  });
});

/** A cut of a run in which nodes have many events between their messages. Here too, the arrows decide. */
function _longCut(pick: Picker) {
  const nodes = [..."ABCDEF"].slice(0, pick.integer(2, 6));
  const start = (node: string): Vector =>
    Object.fromEntries(nodes.map((other) => [other, Number(other === node)]));
  const clocks = Object.fromEntries(nodes.map((node) => [node, [start(node)]]));
  function addEvent(node: string, received: Vector = {}) {
    const before = clocks[node]!.at(-1)!;
    const clock = { ...merged(before, received), [node]: before[node]! + pick.integer(1, 120) };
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
  "every consistent cut is accepted": () => {
    const rejected = _cuts.filter(({ isRight, isAccepted }) => isRight && !isAccepted);
    const [first] = rejected;
    if (!first) return true;
    const isStrict = rejected.every(({ endsWithDeliveredSend }) => endsWithDeliveredSend);
    return fails(`You reject this cut: ${first.text}. Every message received in it was also sent in it.`, {
      reason: first === _cuts[0] ? "start" : isStrict ? "strict" : "other",
      shows: first.run,
    });
  },

  "every inconsistent cut is rejected": () => {
    const wrong = _cuts.find(({ isRight, isAccepted }) => !isRight && isAccepted);
    if (!wrong) return true;
    return fails(`You accept this cut: ${wrong.text}. A message is received in it, but sent after it.`, {
      shows: wrong.run,
    });
  },

  "the answer is also right for longer runs and more nodes": () =>
    overInputs(isConsistent, _longCut, { count: 500 }),
});
