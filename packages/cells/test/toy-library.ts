import type { CellResult } from "../src/runtime/result.ts";
import { executeChain } from "../src/runtime/execute-chain.ts";
import type { Library } from "../src/runtime/library.ts";
import type { Realm } from "../src/runtime/realm/realm.ts";

/**
 * A small library for tests: `count` spends events, `picture` makes a value that can be drawn, `fail` throws an error,
 * and `total` is work with independent parts. `teamTotal` is work for a team.
 */
class Picture {
  readonly data: unknown;
  constructor(data: unknown) {
    this.data = data;
  }
}

export const toyLibrary: Library = {
  modules: (meter, divide) => ({
    toy: {
      /** The sum of a function of 0, 1, ..., which must return integers. Each part takes 1 to 3 events. */
      total(count: number, of: (part: number) => number = (part) => part) {
        return divide<number>({
          count,
          compute(from, many) {
            let sum = 0;
            for (let part = from; part < from + many; part += 1) {
              meter.spend(1 + (part % 3));
              sum += of(part);
            }
            return sum;
          },
          merge: (a, b) => a + b,
          write: String,
          read: Number,
        });
      },
      /** The same sum as the work of a team. In each round, each member adds one number, which takes 2 events. */
      teamTotal(count: number, of: (part: number) => number = (part) => part) {
        return divide<number>({
          count: 1,
          compute() {
            let sum = 0;
            for (let part = 0; part < count; part += 1) {
              meter.spend(2);
              sum += of(part);
            }
            return sum;
          },
          join(member, size) {
            let next = 0;
            let sum = 0;
            return (messages) => {
              for (const message of messages) {
                meter.spend(2 * message.length);
                sum += message[0] ?? 0;
              }
              if (next >= count) return String(sum);
              const part = member + next;
              next += size;
              return Int32Array.from(part < count ? [of(part)] : []);
            };
          },
          merge: (whole) => whole,
          write: String,
          read: Number,
        });
      },
      count(events: number) {
        for (let event = 0; event < events; event += 1) meter.spend(1);
        return events;
      },
      fail(message: string) {
        throw new RangeError(message);
      },
      picture: (data: unknown) => new Picture(data),
      settings: { delays: [1, 2] },
    },
  }),
  present: (value) => (value instanceof Picture ? { type: "toy", data: value.data } : null),
};

export type Options = { readonly seed?: number; readonly budget?: number; readonly realm?: Realm };

/** Runs cells with the ids a, b, c, ... and the toy library. Returns the result of the last one. */
export function runCells(sources: readonly string[], options: Options = {}): CellResult {
  const { seed = 1, budget = 1000, realm = globalThis } = options;
  const chain = sources.map((source, place) => ({ id: String.fromCharCode(97 + place), source }));
  return executeChain({ chain, seed, budget }, { library: toyLibrary, realm });
}

/** A result as text: the outputs, then the error with its position. */
export function formatResult({ outputs, error }: CellResult): string {
  const lines = outputs.map((output) => {
    switch (output.kind) {
      case "console":
        return `${output.level}: ${output.text}`;
      case "omitted":
        return `omitted: ${output.lines}`;
      case "value":
        return `value: ${output.text}`;
      case "shown":
        return `shown: ${JSON.stringify([output.caption, output.shown])}`;
    }
  });
  const place = error === null ? "" : `${error.kind} in ${error.cell} at ${error.line}:${error.column}`;
  return [...lines, ...(error === null ? [] : [`${place}: ${error.message}`])].join("\n");
}

export const reportOf = (...sources: string[]): string => formatResult(runCells(sources));
