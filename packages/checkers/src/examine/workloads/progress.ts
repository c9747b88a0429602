/** A program that refuses everything breaks no other promise. */
import { canonicalText } from "@lightcone/simulation/parts";
import { isList } from "../../history/record.ts";
import { brief } from "../../specifications/specification.ts";
import { grouped } from "../../transactions/phrases.ts";
import { counted } from "../phrases.ts";
import type { WorkloadCheck } from "../report.ts";
import { isReadStep, keyName, stepsIn } from "../task.ts";
import { checkOf, type Judged } from "./check.ts";
import { cite, isOk, named, type Request } from "./requests.ts";

type Succeeded = (request: Request) => boolean;

const fateOf = (request: Request): string =>
  `${cite(request)} ${request.error === undefined ? "did not succeed" : `ended with ${brief(request.error)}`}`;

/** `lightcone test` records this error if it had killed or paused the node, so that no program could have answered. */
const isExcused = ({ error = null }: Request): boolean => isList(error) && error[0] === "node-down";

/** Faults may hit all attempts of a rare kind of request, if there are fewer than this. */
const enoughAttempts = 10;

/** Each kind of request must succeed once, and so must a final request. The `needed` kinds must occur. */
export function checkProgress(
  requests: readonly Request[],
  needed: readonly string[],
  succeeded: Succeeded,
  hasFaults: boolean,
): WorkloadCheck {
  const names = [...new Set(requests.map(({ f }) => f))];
  const groups = [
    ...names.map((f) => [`${f} request`, named(requests, f)] as const),
    [
      "transaction with a write",
      named(requests, "txn").filter(({ argument }) => !stepsIn(argument).every(isReadStep)),
    ] as const,
    ["final request", requests.filter(({ isFinal }) => isFinal)] as const,
  ];
  const hasRecovered = hasFaults && requests.some((request) => request.isFinal && succeeded(request));
  const stuck = groups
    .filter(([, own]) => own.length > 0 && !own.some(succeeded))
    .map(([kind, own]) => ({
      text: `No ${kind} succeeded in ${counted(own.length, "attempt")}: ${fateOf(own[0]!)}.`,
      mayBeBadLuck:
        hasRecovered &&
        !own.some(({ isFinal }) => isFinal) &&
        own.filter((request) => !isExcused(request)).length < enoughAttempts,
    }));
  const proven = stuck.find(({ mayBeBadLuck }) => !mayBeBadLuck);
  const absent = needed.find((f) => !names.includes(f));
  const doubt = stuck[0]
    ? `${stuck[0].text} The faults may explain that.`
    : absent && `No client sent a ${absent} request.`;
  return checkOf(
    "progress",
    proven ? [proven.text] : [],
    `${shareOf(requests, succeeded)}.`,
    doubt && `${doubt} Run the test for longer.`,
  );
}

function shareOf(requests: readonly Request[], succeeded: Succeeded): string {
  const count = requests.filter(succeeded).length;
  const errors = count - requests.filter(isOk).length;
  const including = errors === 0 ? "" : ` (including ${grouped(errors)} that found no key or another value)`;
  return `${grouped(count)} of ${counted(requests.length, "request")} succeeded${including}`;
}

export function checkAvailability(
  all: readonly Request[],
  least: number,
  succeeded: Succeeded,
): WorkloadCheck {
  const requests = all.filter((request) => !isExcused(request));
  const aside =
    requests.length === all.length ? "" : " Requests that a killed or paused node missed do not count.";
  const goal = least === 1 ? "all" : `at least ${Number((100 * least).toPrecision(12))}%`;
  const failures = requests.filter((request) => !succeeded(request));
  const isMet = failures.length === 0 || (requests.length - failures.length) / requests.length >= least;
  const violations = isMet
    ? []
    : [`${shareOf(requests, succeeded)}, but ${goal} must: ${fateOf(failures[0]!)}.${aside}`];
  return checkOf("availability", violations, `As required, ${goal} of the requests succeeded.${aside}`);
}

/** A long silence at the end proves nothing, because a fault may explain it. */
export function stallNotes(requests: readonly Request[], succeeded: Succeeded): string[] {
  const last = requests.findLastIndex(succeeded);
  const after = requests.length - 1 - last;
  return last === -1 || after < 10
    ? []
    : [
        `None of the ${grouped(after)} requests after ${cite(requests[last]!)} succeeded. To require more answers, add --availability.`,
      ];
}

/** With fewer reads than this, a slow but correct system may well show no write. */
export const enoughReads = 20;

/** A store that forgets every write satisfies the weak isolation levels, so some write must become visible. */
export function judgeVisibility(requests: readonly Request[]): Judged {
  const writers = new Map<string, Request>();
  const misses: (readonly [reader: Request, writer: Request])[] = [];
  const success = "Transactions read the writes of others.";
  for (const txn of requests.filter(isOk).sort((a, b) => a.ended - b.ended)) {
    const own = new Set<string>();
    for (const step of stepsIn(txn.result)) {
      const [key, value = null] = [keyName(step[1]), step[2]];
      const writer = writers.get(key);
      const seen = isList(value) ? value : value === null ? [] : [value];
      if (!isReadStep(step)) {
        own.add(canonicalText([key, value]));
        writers.set(key, writer ?? txn);
      } else if (seen.some((each) => !own.has(canonicalText([key, each]))))
        return { checks: [checkOf("visibility", [], success)] };
      else if (seen.length === 0 && writer !== undefined && writer.ended < txn.invoked)
        misses.push([txn, writer]);
    }
  }
  const none = "No transaction read a write of another one";
  const violations = (misses.length < enoughReads ? [] : misses.slice(-1)).map(
    ([reader, writer]) =>
      `${none}, in ${counted(misses.length, "read")} of written keys: ${cite(reader)} missed ${cite(writer)}.`,
  );
  return { checks: [checkOf("visibility", violations, success, `${none}. Run the test for longer.`)] };
}
