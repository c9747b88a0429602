/** What the code of a changed run has thrown and printed. */
import { among, isInteger, isText, listOf, orAbsent, orNull, record } from "@lightcone/base";
import type { Prints } from "@lightcone/simulation/parts";

export type ForkOutput = {
  /** The error's name and message. */
  readonly thrown?: string | undefined;
  /** The errors that the handlers of services have answered with the status 500. */
  readonly handlerErrors?:
    | readonly {
        readonly node: string;
        readonly message: string;
        readonly places: readonly { readonly cell: string; readonly line: number }[];
      }[]
    | undefined;
  readonly exception?:
    | {
        /** The lines of cells that led to it. */
        readonly callers: readonly { readonly cell: string; readonly line: number; readonly code: string }[];
        readonly during: {
          readonly node: string;
          readonly handler: string;
          readonly seed: number;
          readonly timeMs: number;
          readonly state: string;
          readonly message: string | null;
        };
      }
    | undefined;
  readonly prints?: Prints | undefined;
};

const isTime = Number.isFinite;

const isLine = record({
  level: among("log", "info", "warn", "error"),
  text: isText,
  node: orAbsent(isText),
  seed: orAbsent(isInteger),
  timeMs: orAbsent(isTime),
});

const isOutput = record({
  thrown: orAbsent(isText),
  handlerErrors: orAbsent(
    listOf(
      record({ node: isText, message: isText, places: listOf(record({ cell: isText, line: isInteger })) }),
    ),
  ),
  exception: orAbsent(
    record({
      callers: listOf(record({ cell: isText, line: isInteger, code: isText })),
      during: record({
        node: isText,
        handler: isText,
        seed: isInteger,
        timeMs: isTime,
        state: isText,
        message: orNull(isText),
      }),
    }),
  ),
  prints: orAbsent(record({ lines: listOf(isLine), omitted: isInteger })),
});

/** Empty if the data has another form. */
export function readForkOutput(data: unknown): ForkOutput {
  if (!isOutput(data)) return {};
  const { thrown, handlerErrors, exception, prints } = data as ForkOutput;
  return { thrown, handlerErrors, exception, prints };
}
