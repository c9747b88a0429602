/** Runs the generators into which async functions are compiled. */
import { asyncGeneratorMark, asyncMark } from "../compile/marks.ts";
import type { Process } from "../process.ts";
import { SimulatedPromise } from "./promise.ts";

export type Steps = Generator<unknown, unknown, unknown>;
export type Method = "next" | "throw" | "return";
export type Result = IteratorResult<unknown, unknown>;

export type Listener = {
  readonly onEnd: (value: unknown) => void;
  readonly onError: (error: unknown) => void;
  readonly onYield?: (value: unknown) => void;
};

const generators = (Object.getPrototypeOf(function* () {}) as GeneratorFunction).prototype as Steps;

export type Body = (...values: unknown[]) => Steps;

/** Each call of an async function has a new `body`. With a prototype of its own, its generator would be four times as slow. */
export function stepsOf(body: Body, self: unknown, values: ArrayLike<unknown> | null): Steps {
  body.prototype = generators;
  return Reflect.apply(body, self, values ?? []) as Steps;
}

/** Continues a generator through its awaits, up to its end or its next `yield`. */
export function drive(
  process: Process,
  steps: Steps,
  listener: Listener,
  method: Method = "next",
  input?: unknown,
  calledAt = process.answerLine,
): void {
  const outer = process.answerLine;
  let result: Result;
  process.answerLine = calledAt;
  try {
    result = generators[method].call(steps, input);
  } catch (error) {
    if (!process.throwSites.has(error))
      process.throwSites.set(error, { site: process.site, isAwaited: method === "throw" && input === error });
    return listener.onError(error);
  } finally {
    process.answerLine = outer;
  }
  if (result.done) return listener.onEnd(result.value);
  if (!process.isAwaiting) return listener.onYield!(result.value);
  process.isAwaiting = false;
  const site = process.awaitedAt;
  return SimulatedPromise.watch(SimulatedPromise.resolve(result.value), (outcome, value) => {
    process.resumedAt ??= site;
    process.site = site ?? process.site;
    drive(process, steps, listener, outcome === "fulfilled" ? "next" : "throw", value, calledAt);
  });
}

const asyncFunctions = Object.getPrototypeOf(async () => {}) as object;
const asyncGenerators = Object.getPrototypeOf(async function* () {}) as object;

/** Libraries decide by a function's tag whether to await it or to give it a callback. */
export function tagFunction<Value extends object>(value: Value, isGenerator: boolean): Value {
  Reflect.setPrototypeOf(value, isGenerator ? asyncGenerators : asyncFunctions);
  return value;
}

/** The compiler does not know a computed key, so the methods are found by their marks. */
export function tagMethods<Value extends object>(object: Value): Value {
  for (const key of Reflect.ownKeys(object)) {
    const value: unknown = Object.getOwnPropertyDescriptor(object, key)!.value;
    if (typeof value !== "function") continue;
    const source = Function.prototype.toString.call(value);
    const isGenerator = source.endsWith(asyncGeneratorMark);
    if (isGenerator || source.endsWith(asyncMark)) tagFunction(value, isGenerator);
  }
  return object;
}
