/** A run that is simulated only when somebody reads its results. */
import { markIdentity } from "../values/identity.ts";
import type { Run } from "./run.ts";

/**
 * Reading `protocol` and calling `drawn` simulate nothing, so a scene can list the run as a case.
 *
 * @param beginning any run of the same protocol, such as one with only the first event
 */
export function deferRun<State, Message>(
  beginning: Run<State, Message>,
  simulate: () => Run<State, Message>,
): Run<State, Message> {
  let whole: Run<State, Message> | undefined;
  const getWhole = () => (whole ??= simulate());
  const drawn: typeof beginning.drawn = (options) =>
    deferRun(beginning.drawn(options), () => getWhole().drawn(options));
  const prototype: object = Object.getPrototypeOf(beginning);
  const run: Run<State, Message> = Object.create(prototype, {
    protocol: { value: beginning.protocol, enumerable: true },
    drawn: { value: drawn },
  });
  for (const key of [...Object.keys(beginning), ...Object.getOwnPropertyNames(prototype)]) {
    if (key === "constructor" || Object.hasOwn(run, key)) continue;
    Object.defineProperty(run, key, {
      enumerable: Object.hasOwn(beginning, key),
      get() {
        const value: unknown = Reflect.get(getWhole(), key);
        return typeof value === "function" ? value.bind(getWhole()) : value;
      },
    });
  }
  markIdentity(run);
  return run;
}
