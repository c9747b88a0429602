import { judge, overInputs } from "lightcone/checkers/judge";

const _range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, i) => from + i);

/** Orders of arrival. At the end of each one, no message is missing. */
const _arrivals = [
  [1, 1, 2, 1],
  [2, 1, 2, 1],
  [3, 5, 3, 1, 5, 2, 3, 4, 5, 1],
  [..._range(1, 100), ..._range(1, 100)],
  [..._range(2, 100), ..._range(2, 100), 1, ..._range(1, 100)],
  [..._range(1, 100).reverse(), 50],
  [..._range(2, 1_100), 2, 1_100, 1],
];

function _play(arrivals: readonly number[]) {
  let memory = { upTo: 0, above: [] as readonly number[] };
  const copies = arrivals.map((n, i) => {
    const result = receive(memory as never, n);
    memory = result.memory;
    const earlier = `${i > 8 ? "…, " : ""}${arrivals.slice(Math.max(0, i - 8), i).join(", ")}`;
    const when = i === 0 ? "At the start" : `After the arrivals ${earlier}`;
    return { n, when, isFirst: arrivals.indexOf(n) === i, delivers: result.delivers };
  });
  return { copies, memory };
}

const _copies = () => _arrivals.flatMap((arrivals) => _play(arrivals).copies);

judge({
  "the first copy of each message is delivered": () => {
    const lost = _copies().find(({ isFirst, delivers }) => isFirst && !delivers);
    return !lost || `${lost.when}, the first copy of message ${lost.n} is not delivered.`;
  },

  "no later copy of a message is delivered": () => {
    const again = _copies().find(({ isFirst, delivers }) => !isFirst && delivers);
    return !again || `${again.when}, message ${again.n} arrives again, and this copy is delivered.`;
  },

  "the memory is small when no message is missing": () => {
    const large = _arrivals.find((arrivals) => JSON.stringify(_play(arrivals).memory).length >= 80);
    return (
      !large ||
      `All ${new Set(large).size} messages have arrived, starting with ${large.slice(0, 3).join(", ")}, and the memory still holds a long list.`
    );
  },

  "in short runs with many gaps, exactly the first copies are delivered": () =>
    overInputs(_play, (pick) => {
      const arrivals = pick.list(1, 60, () => pick.integer(1, 25));
      return {
        args: [arrivals],
        story: `The arrivals are ${arrivals.join(", ")}.`,
        check({ copies }) {
          const wrong = copies.find(({ isFirst, delivers }) => isFirst !== Boolean(delivers));
          return !wrong || `Message ${wrong.n} is ${wrong.isFirst ? "not delivered" : "delivered again"}.`;
        },
      };
    }),
});
