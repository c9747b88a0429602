/** The functions that compiled code calls. `compile/compile.ts` says where. */
import { hasIdentity } from "@lightcone/simulation/parts";
import { listenToCaught } from "../caught.ts";
import { countError } from "../errors.ts";
import { isBug, type Process } from "../process.ts";
import { needsNode, running, runningIfAny, type Site } from "../running.ts";
import { addStandIn, isStandIn } from "../stand-ins.ts";
import { type Body, drive, stepsOf, tagFunction, tagMethods } from "./async-functions.ts";
import { asyncIterator, SimulatedAsyncGenerator } from "./async-generators.ts";
import { Stream } from "./body.ts";
import { Event, EventTarget } from "./events.ts";
import { withFromAsync } from "./from-async.ts";
import { SimulatedPromise } from "./promise.ts";

/** The loops of one event may have this many rounds together. */
const MOST_ROUNDS = 10_000_000;

/** The node that first changed an object. */
const changers = new WeakMap<object, Process>();

function failShared(process: Process, name: string, site: Site): never {
  return process.fail(
    `it changes \`${name}\`, which was made outside this node, so all nodes and all runs would share it. Declare it inside a function that the node runs, such as the one that starts it.`,
    site ?? process.site,
  );
}

/**
 * `owner` is the node that declared the variable; undefined if the variable is a local one, and only the object may be shared.
 * `root` is the value of a variable that is not local.
 */
function change<Value>(
  object: Value,
  owner: Process | null | undefined,
  name: string,
  site: Site,
  root?: unknown,
): Value {
  const process = runningIfAny();
  if (process === null || Object(object) !== object) return object;
  if (isStandIn(object) || isStandIn(root)) return object;
  const changer = owner === undefined ? changers.get(object as object) : owner;
  if (changer === undefined) changers.set(object as object, process);
  else if (changer !== process) failShared(process, name, site);
  return object;
}

/** Only for compiled code. */
export const compiled: object = {
  run: (self: unknown, values: ArrayLike<unknown> | null, body: Body): Promise<unknown> =>
    new SimulatedPromise((resolve, reject) =>
      drive(running("An async function"), stepsOf(body, self, values), {
        onEnd: resolve,
        onError: reject,
      }),
    ),
  generate: (self: unknown, values: ArrayLike<unknown>, body: Body): object =>
    new SimulatedAsyncGenerator(stepsOf(body, self, values)),
  iterate: asyncIterator,
  withFromAsync,
  /** An error in the parameters of an async function rejects its promise. */
  enter(values: ArrayLike<unknown>, start: () => unknown): unknown {
    try {
      return Reflect.apply(start, null, values);
    } catch (error) {
      return SimulatedPromise.reject(error);
    }
  },
  tagFunction,
  tagMethods,
  /** Code reaches these classes without a global name. The runtime finds them here, and freezes them for cells. */
  unnamed: [Event, EventTarget, SimulatedAsyncGenerator, Stream],

  /** Marks the next `yield` as an `await`. */
  wait<Value>(value: Value, site: Site): Value {
    const process = running("await");
    process.isAwaiting = true;
    process.awaitedAt = site;
    process.site = site ?? process.site;
    return value;
  },
  /** Keeps a statement from beginning with a parenthesis. */
  same: <Value>(value: Value): Value => value,
  /** The prototype through which a generator reaches the `super` of its async method. */
  above: (read: (key: PropertyKey) => unknown): object => new Proxy({}, { get: (_, key) => read(key) }),

  from<Value>(value: Value, site: string): Value {
    const process = runningIfAny();
    if (process !== null) process.site = site;
    return value;
  },
  callAt<Value>(value: Value, line: number): Value {
    const process = runningIfAny();
    if (process !== null) process.answerLine = line;
    return value;
  },
  round(site: Site): void {
    const process = runningIfAny();
    process?.checkBacklog(site);
    if (process !== null && ++process.rounds > MOST_ROUNDS)
      process.fail(
        "a loop does not end. No time passes and no message arrives until the code awaits a timer or a call.",
        site ?? process.site,
      );
  },

  notice(error: unknown): unknown {
    runningIfAny()?.noticeError(error);
    return error;
  },
  /** For the runtime, which gets this package only as a module of its library. */
  listenToCaught,
  needsNode,
  addProxy: addStandIn,
  hasIdentity,

  /** For the console of `loadService`. A logged bug ends the run if the status 500 follows in the same event. */
  stopAtBug(value: unknown): void {
    const process = runningIfAny();
    if (process === null || !(value instanceof Error)) return;
    countError(process, "logged", value);
    if (isBug(value)) process.loggedBug = value;
  },

  owner: runningIfAny,
  assign<Value>(value: Value, owner: Process | null, name: string, site: Site): Value {
    const process = runningIfAny();
    if (process !== null && owner !== process) failShared(process, name, site);
    return value;
  },
  change,
  /** For a method such as `add` or `delete`, which other objects may also have. */
  changeCollection: ((object, ...rest) =>
    Array.isArray(object) || object instanceof Map || object instanceof Set
      ? change(object, ...rest)
      : object) as typeof change,
};
