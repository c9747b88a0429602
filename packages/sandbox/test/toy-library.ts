import type { Library } from "@lightcone/cells/runtime";

/** A number that identifies the worker. */
const me = Math.random();

// The worker hides these from cells after it has loaded the library.
const { wait } = Atomics;
const { Memory } = WebAssembly;

/** Blocks the worker like an endless loop, which would keep a core busy until Chromium ends it, two seconds after `terminate`. */
const hang = () => wait(new Int32Array(new Memory({ initial: 1, maximum: 1, shared: true }).buffer), 0, 0);

class Picture {
  readonly data: unknown;
  constructor(data: unknown) {
    this.data = data;
  }
}

/**
 * A small library for tests. `count` spends events, and a `Picture` can be drawn. `total` sums a function of 0, 1, ...
 * as work in parts that take 10 events each. `me` returns a number that identifies the worker, and `workers` returns
 * how many workers took part in such work.
 */
export const toyLibrary: Library = {
  modules: (meter, divide) => ({
    toy: {
      count(events: number) {
        for (let event = 0; event < events; event += 1) meter.spend(1);
        return events;
      },
      hang,
      me: () => me,
      picture: (data: unknown) => new Picture(data),
      total: (count: number, of: (part: number) => number = (part) => part) =>
        divide<number>({
          count,
          compute(from, many) {
            let sum = 0;
            for (let part = from; part < from + many; part += 1) {
              meter.spend(10);
              sum += of(part);
            }
            return sum;
          },
          merge: (a, b) => a + b,
          write: String,
          read: Number,
        }),
      /** Takes `rounds` rounds of 10,000 events. Returns the number of members, or 1 if one worker did the work. */
      team: (rounds: number, words: (round: number) => number = () => 1) =>
        divide<number>({
          count: 1,
          compute() {
            for (let round = 0; round < rounds; round += 1) meter.spend(10_000);
            return 1;
          },
          join(member) {
            let round = 0;
            return (messages) => {
              if (round === rounds) return String(new Set(messages.map((message) => message[0])).size);
              meter.spend(10_000, `round ${round}`);
              return new Int32Array(words(round++)).fill(member);
            };
          },
          merge: (whole) => whole,
          write: String,
          read: Number,
        }),
      workers: (count: number) =>
        divide<readonly number[]>({
          count,
          compute(_, many) {
            meter.spend(10 * many);
            return [me];
          },
          merge: (a, b) => [...new Set([...a, ...b])],
          write: JSON.stringify,
          read: JSON.parse,
        }).length,
    },
  }),
  present: (value) => (value instanceof Picture ? { type: "toy", data: value.data } : null),
};
