/** A check of consistency proves nothing unless some read has seen a write. */
import { counted } from "@lightcone/base";
import type { Value } from "@lightcone/simulation";
import { canonicalText } from "@lightcone/simulation/parts";
import { isList, isPair } from "../../history/record.ts";
import { brief } from "../../specifications/specification.ts";
import { isReadStep, keyName, stepsIn } from "../task.ts";
import { type Check, checkOf, type Gap, gapOf, runLonger, type WorkloadChecks } from "./check.ts";
import { cited, isOk, named, type Request } from "./requests.ts";

export const readOfWrite = "a read of a write";

/** With fewer reads than this, a slow but correct system may well show no write. */
export const enoughReads = 20;

/** The values that a read of a list or a register returned. */
const valuesIn = (result: Value): readonly Value[] =>
  isList(result) ? result : result === null ? [] : [result];

/** A store that forgets every write satisfies the weak isolation levels, so some write must become visible. */
export function checkVisibility(requests: readonly Request[]): WorkloadChecks {
  const writers = new Map<string, Request>();
  const misses: (readonly [reader: Request, writer: Request])[] = [];
  const success = "Transactions read the writes of others.";
  for (const txn of requests.filter(isOk).sort((a, b) => a.ended - b.ended)) {
    const own = new Set<string>();
    for (const step of stepsIn(txn.result)) {
      const key = keyName(step[1]);
      const value = step[2] ?? null;
      const writer = writers.get(key);
      const seen = valuesIn(value);
      if (!isReadStep(step)) {
        own.add(canonicalText([key, value]));
        writers.set(key, writer ?? txn);
      } else if (seen.some((each) => !own.has(canonicalText([key, each]))))
        return { checks: [checkOf("visibility", [], success, constantReads(requests))] };
      else if (seen.length === 0 && writer !== undefined && writer.ended < txn.invoked)
        misses.push([txn, writer]);
    }
  }
  const none = "No transaction read a write of another one";
  const violations = (misses.length < enoughReads ? [] : misses.slice(-1)).map(
    ([reader, writer]) =>
      cited`${none}, in ${counted(misses.length, "read")} of written keys: ${reader} missed ${writer}.`,
  );
  return { checks: [checkOf("visibility", violations, success, gapOf(readOfWrite, `${none}.`))] };
}

/** A constant answer looks like a stale read of a write with that value. */
function constantReads(requests: readonly Request[]): Gap | null {
  const steps = requests.filter(isOk).flatMap(({ result }) => stepsIn(result));
  const valuesOf = (isRead: boolean) =>
    new Set(
      steps.filter((step) => isReadStep(step) === isRead).map((step) => canonicalText(step[2] ?? null)),
    );
  return valuesOf(true).size === 1 && valuesOf(false).size > 1
    ? gapOf(readOfWrite, "All reads returned the same, although clients wrote several values.")
    : null;
}

/** The weak levels ignore real time, but no program can return a value before a client has sent it. */
export function checkOrigins(requests: readonly Request[]): Check {
  const writers = new Map<string, Request>();
  for (const txn of requests.toReversed())
    for (const [, key, value = null] of stepsIn(txn.argument).filter((step) => !isReadStep(step)))
      writers.set(canonicalText([keyName(key), value]), txn);
  const early = requests.filter(isOk).flatMap((txn) =>
    stepsIn(txn.result)
      .filter(isReadStep)
      .flatMap(([, key, result = null]) =>
        valuesIn(result).flatMap((value) => {
          const writer = writers.get(canonicalText([keyName(key), value]));
          return writer === undefined || writer.invoked < txn.ended
            ? []
            : cited`${txn} read ${brief(value)} from the key ${brief(key!)} before ${writer} began.`;
        }),
      ),
  );
  return checkOf("integrity", early, "No transaction read a value before a client sent it.");
}

/** The errors of `lin-kv` are answers, but a history with nothing else says little about the store. */
export function checkKeyVisibility(requests: readonly Request[]): WorkloadChecks {
  const valueIn = ({ result }: Request) => (isPair(result) ? result[1] : result);
  const gaps = [
    !named(requests, "read").some((read) => isOk(read) && valueIn(read) !== null) && {
      situation: readOfWrite,
      fact: "No read returned a value.",
    },
    !named(requests, "cas").some(isOk) && {
      situation: "a cas that swaps",
      fact: "No cas found the value that it expected.",
    },
  ].filter((gap) => gap !== false);
  if (gaps.length === 0)
    return { checks: [checkOf("visibility", [], "Both read and cas found written values.")] };
  const text = gaps.map(({ fact }) => fact).join(" ");
  const untested = gaps.map(({ situation }) => situation);
  return { checks: [{ name: "visibility", outcome: "unknown", text, advice: runLonger, untested }] };
}
