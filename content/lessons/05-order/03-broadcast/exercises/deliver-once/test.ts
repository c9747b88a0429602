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

const _isSmall = (memory: unknown) => JSON.stringify(memory).length < 80;

const _caseOf = (arrivals: readonly number[]) => ({
  args: [arrivals] as const,
  story: `The arrivals are ${arrivals.join(", ")}.`,
  check({ copies, memory }: ReturnType<typeof _play>) {
    const wrong = copies.find(({ isFirst, delivers }) => isFirst !== Boolean(delivers));
    if (wrong) return `Message ${wrong.n} is ${wrong.isFirst ? "not delivered" : "delivered again"}.`;
    const hasGaps = new Set(arrivals).size < Math.max(...arrivals);
    return hasGaps || _isSmall(memory) || "No message is missing, but the memory still holds a long list.";
  },
});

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
    const large = _arrivals.find((arrivals) => !_isSmall(_play(arrivals).memory));
    return (
      !large ||
      `All ${new Set(large).size} messages have arrived, starting with ${large.slice(0, 3).join(", ")}, and the memory still holds a long list.`
    );
  },

  "in short runs with many gaps, exactly the first copies are delivered": () =>
    overInputs(_play, (pick) => _caseOf(pick.list(1, 60, () => pick.integer(1, 25)))),
  "a message may overtake any number of others": () =>
    overInputs(
      _play,
      (pick) => {
        const numbers = pick.list(2, 5, () => pick.integer(1, 100_000));
        return _caseOf(pick.shuffled([...numbers, ...numbers]));
      },
      { count: 60 },
    ),
  "the memory becomes small again, in whatever order the gaps close": () =>
    overInputs(
      _play,
      (pick) => {
        const numbers = _range(1, pick.integer(1, 100));
        return _caseOf(pick.shuffled([...numbers, ...pick.list(0, 20, () => pick.oneOf(numbers))]));
      },
      { count: 30 },
    ),
});
