import { fails, judge, overInputs } from "lightcone/checkers/judge";
import { draw, stream } from "lightcone/simulation";

const _keys = ["apple", "banana", "cherry", "date", "fig", "lemon", "plum", "quince"];
const _sum = (loads: readonly number[]) => loads.reduce((sum, one) => sum + one, 0);

/** A partition that receives too many requests, but can be split into two that do not. */
const _partition = (seed: number): Readonly<Record<string, number>> => {
  const chance = stream(seed, "a hot partition");
  for (let i = 0; ; i += _keys.length) {
    const loads = _keys.map((_, k) => 50 * Math.floor(1 + 10 * draw(chance, i + k)));
    const canBeSplit = loads.some((_, k) => _sum(loads.slice(0, k)) <= 1000 && _sum(loads.slice(k)) <= 1000);
    if (_sum(loads) > 1000 && canBeSplit) return Object.fromEntries(_keys.map((key, k) => [key, loads[k]!]));
  }
};

const _inWords = (load: Readonly<Record<string, number>>) =>
  Object.entries(load)
    .map(([key, requests]) => `${key} ${requests}`)
    .join(", ");

const _halves = Array.from({ length: 100 }, (_, i) => {
  const load = _partition(i + 1);
  const first = Object.keys(load).indexOf(splitAt(load));
  const loads = Object.values(load);
  return { load, first, asked: [_sum(loads.slice(0, first)), _sum(loads.slice(first))] as const };
});
const _hot = (half: 0 | 1) => _halves.find(({ first, asked }) => first >= 0 && asked[half] > 1000);
const _isServed = (half: 0 | 1) => () => {
  const hot = _hot(half);
  return (
    !hot ||
    fails(
      `The load is ${_inWords(hot.load)}. You split at ${_keys[hot.first]}, so this half gets ${hot.asked[half]} requests per second.`,
      {
        reason: _hot(half === 0 ? 1 : 0) ? "either half" : "one half",
      },
    )
  );
};

judge({
  "the result is a key of the partition": () => {
    const odd = _halves.find(({ first }) => first < 0);
    return !odd || `The load is ${_inWords(odd.load)}. You return ${JSON.stringify(splitAt(odd.load))}.`;
  },
  "the first half gets at most 1,000 requests per second, in 100 partitions": _isServed(0),
  "the second half gets at most 1,000 requests per second, in 100 partitions": _isServed(1),
  "the split works with few keys, many keys and idle keys": () =>
    overInputs(splitAt, (pick) => {
      function half(total: number) {
        const borders = [0, ...pick.list(0, 150, () => pick.integer(0, total)), total].sort((a, b) => a - b);
        return borders.slice(1).map((border, i) => border - borders[i]!);
      }
      const one = 1000 - pick.integer(0, 999);
      const other = 1000 - pick.integer(0, one - 1);
      const loads = pick.shuffled([one, other]).flatMap(half);
      const load = Object.fromEntries(
        loads.map((requests, i) => [`key${String(i).padStart(3, "0")}`, requests]),
      );
      return {
        args: [load],
        check(key) {
          const first = Object.keys(load).indexOf(key);
          if (first < 0) return "The partition has no such key.";
          const asked = [_sum(loads.slice(0, first)), _sum(loads.slice(first))];
          return Math.max(...asked) <= 1000 || `The halves get ${asked.join(" and ")} requests per second.`;
        },
      };
    }),
});
