/** The workloads without shared data. */
import { canonicalText, isRecord } from "@lightcone/simulation/parts";
import { areEqual } from "../../history/equality.ts";
import { brief } from "../../specifications/specification.ts";
import { checkOf, gapOf, type WorkloadChecks } from "./check.ts";
import { cited, type Cited, isOk, type Request } from "./requests.ts";

/** Maelstrom records the whole body of the reply. */
export function checkEcho(requests: readonly Request[]): WorkloadChecks {
  const wrong = requests.filter(isOk).flatMap((request) => {
    const echo = isRecord(request.result) ? (request.result["echo"] ?? null) : request.result;
    return areEqual(echo, request.argument) ? [] : [cited`${request} returned ${brief(echo)}.`];
  });
  return { checks: [checkOf("echo", wrong, "Every reply repeats its request.")] };
}

export function checkIds(requests: readonly Request[]): WorkloadChecks {
  const owners = new Map<string, Request>();
  const repeated: Cited[] = [];
  for (const request of requests.filter(isOk)) {
    const id = canonicalText(request.result);
    const owner = owners.get(id);
    if (owner === undefined) owners.set(id, request);
    else repeated.push(cited`${owner} and ${request} both returned ${brief(request.result)}.`);
  }
  const gap = owners.size < 2 ? gapOf("a second id", "Only one id was returned.") : null;
  return { checks: [checkOf("uniqueness", repeated, "No id was returned twice.", gap)] };
}
