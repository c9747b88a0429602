import { type HistoryEvent, Mistake, type Value } from "@lightcone/simulation";
import { checkedOptions, refuseExtraOptions } from "@lightcone/simulation/parts";

/** An operation as drawn in a diagram: a bar over time, or an arrow without an end. */
export type Interval = {
  readonly client: string;
  readonly operation: Value;
  /** Default: null. */
  readonly result?: Value;
  /**
   * The times of the invocation and the response. Any integers; they are shown as microseconds. `to` is null if the
   * operation never returned.
   */
  readonly from: number;
  readonly to: number | null;
};

/**
 * The history of some intervals, for examples and for recordings of times instead of events. Intervals that only touch
 * are concurrent, because it is unknown which came first.
 *
 * @example
 * historyOf([
 *   { client: "Ann", operation: { f: "write", value: 1 }, from: 0, to: 10 },
 *   { client: "Bob", operation: { f: "read" }, result: 1, from: 5, to: 15 },
 * ]);
 */
export function historyOf(intervals: readonly Interval[]): readonly HistoryEvent[] {
  // eslint-disable-next-line prefer-rest-params -- a parameter would become part of the public signature
  refuseExtraOptions("historyOf", arguments[1]);
  return intervals
    .flatMap((interval, i): HistoryEvent[] => {
      const {
        client,
        operation,
        result = null,
        from,
        to,
      } = checkedOptions("historyOf", interval, rules, ["client", "from"]);
      if (to === undefined)
        throw new Mistake("historyOf({ to }) is missing: give a time, or null if no answer came.");
      const own = { client, id: `${i + 1}`, operation };
      const invoke: HistoryEvent = { kind: "invoke", ...own, result: null, at: from };
      return to === null ? [invoke] : [invoke, { kind: "ok", ...own, result, at: to }];
    })
    .sort((a, b) => a.at - b.at || rank(a) - rank(b));
}

const rules = { client: "any", operation: "any", result: "any", from: "number", to: "number" } as const;

const rank = ({ kind }: HistoryEvent): number => (kind === "invoke" ? 0 : 1);
