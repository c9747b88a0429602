/** A program that refuses everything breaks no other promise. */
import { counted, groupDigits, listed } from "@lightcone/base";
import { isList } from "../../history/record.ts";
import { brief } from "../../specifications/specification.ts";
import { isReadStep, stepsIn } from "../task.ts";
import { type Check, checkOf, gapOf, runLonger } from "./check.ts";
import { cite, type Cited, cited, isOk, named, type Request } from "./requests.ts";

type Succeeded = (request: Request) => boolean;

const fateOf = (request: Request): Cited =>
  cited`${request} ${request.error === undefined ? "did not succeed" : `ended with ${brief(request.error)}`}`;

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
): Check {
  const names = [...new Set([...requests.map(({ f }) => f), ...needed])];
  const transactionsWith = (isRead: boolean) =>
    named(requests, "txn").filter(({ argument }) =>
      stepsIn(argument).some((step) => isReadStep(step) === isRead),
    );
  const groups = [
    ...names.map((f) => ({ kind: `${f} request`, own: named(requests, f) })),
    ...(names.includes("txn")
      ? [
          { kind: "transaction with a write", own: transactionsWith(false) },
          { kind: "transaction with a read", own: transactionsWith(true) },
        ]
      : []),
  ];
  const finals = requests.filter(({ isFinal }) => isFinal);
  if (finals.length > 0) groups.push({ kind: "final request", own: finals });
  const hasRecovered = hasFaults && finals.some(succeeded);
  const mayBeBadLuck = (own: readonly Request[]) =>
    hasRecovered &&
    !own.some(({ isFinal }) => isFinal) &&
    own.filter((request) => !isExcused(request)).length < enoughAttempts;
  const failureOf = ({ kind, own }: (typeof groups)[number]) =>
    cited`No ${kind} succeeded in ${counted(own.length, "attempt")}: ${fateOf(own[0]!)}.`;

  const lacking = groups.filter(({ own }) => !own.some(succeeded));
  const stuck = lacking.filter(({ own }) => own.length > 0);
  const proven = stuck.find(({ own }) => !mayBeBadLuck(own));
  if (proven !== undefined || lacking.length === 0)
    return checkOf("progress", proven ? [failureOf(proven)] : [], `${shareOf(requests, succeeded)}.`);
  const unsent = lacking.filter(({ own }) => own.length === 0).map(({ kind }) => `no ${kind}`);
  const sentences = [
    ...(unsent.length === 0 ? [] : [cited`The clients sent ${listed(unsent)}.`]),
    ...stuck.map((group) => cited`${failureOf(group)} The faults may explain that.`),
  ];
  const untested = lacking.map(({ kind }) => `a successful ${kind}`);
  const facts = sentences.reduce((all, next) => cited`${all} ${next}`);
  return { name: "progress", outcome: "unknown", ...facts, advice: runLonger, untested };
}

function shareOf(requests: readonly Request[], succeeded: Succeeded): string {
  const count = requests.filter(succeeded).length;
  const errors = count - requests.filter(isOk).length;
  const including =
    errors === 0 ? "" : ` (including ${groupDigits(errors)} that found no key or another value)`;
  return `${groupDigits(count)} of ${counted(requests.length, "request")} succeeded${including}`;
}

export function checkAvailability(all: readonly Request[], least: number, succeeded: Succeeded): Check {
  const requests = all.filter((request) => !isExcused(request));
  const aside =
    requests.length === all.length ? "" : " Requests that a killed or paused node missed do not count.";
  const goal = least === 1 ? "all" : `at least ${Number((100 * least).toPrecision(12))}%`;
  const failures = requests.filter((request) => !succeeded(request));
  const isMet = failures.length === 0 || (requests.length - failures.length) / requests.length >= least;
  const violations = isMet
    ? []
    : [cited`${shareOf(requests, succeeded)}, but ${goal} must: ${fateOf(failures[0]!)}.${aside}`];
  const gap =
    requests.length === 0 ? gapOf("a request to a running node", "No request reached a running node.") : null;
  return checkOf("availability", violations, `As required, ${goal} of the requests succeeded.${aside}`, gap);
}

/** A long silence at the end proves nothing, because a fault may explain it. */
export function stallNotes(requests: readonly Request[], succeeded: Succeeded): string[] {
  const last = requests.findLastIndex(succeeded);
  const after = requests.length - 1 - last;
  return last === -1 || after < 10
    ? []
    : [
        `None of the ${groupDigits(after)} requests after ${cite(requests[last]!)} succeeded. To require more answers, add --availability.`,
      ];
}
