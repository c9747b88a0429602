/** Derives the goal of a game from its checks. The author's own fields take precedence. */
import { isLive } from "../protocol/live.ts";
import type { AnyProtocol } from "../protocol/protocol.ts";
import type { Fields } from "./caption-event.ts";
import type { CheckResult } from "./checks.ts";
import type { Goal } from "./goal.ts";
import type { PictureOptions } from "./picture-options.ts";

/** The timeouts of services last for seconds, even if their messages take only milliseconds. */
const HORIZON_OF_SERVICES_MS = 10_000;

const BETWEEN_SERVICES = ["Call", "Answer"];

/** The goal of a scene with checks, with the defaults of its rules. */
export function goalWithChecks(
  { goal: given, moves }: PictureOptions,
  protocol: AnyProtocol,
): Goal<Fields> | undefined {
  if (given === undefined) return undefined;
  const goal: Goal<Fields> = typeof given === "string" ? { text: given } : given;
  // A repair must survive all that the menus offer, so a game with buttons has only the faults that it names.
  const { faults = moves && {} } = goal;
  if (!isLive(protocol)) return { ...goal, ...(faults && { faults }) };
  return { horizonMs: HORIZON_OF_SERVICES_MS, ...goal, faults: sparingClients(faults ?? everyFault) };
}

const everyFault = { crash: true, restart: true, cut: true, lose: true, delay: true };

/** No code of a service can make up for a request that never reaches it. */
function sparingClients(faults: NonNullable<Goal<Fields>["faults"]>) {
  if (faults.between !== undefined) return faults;
  return {
    ...faults,
    ...(faults.lose === true && { lose: BETWEEN_SERVICES }),
    ...(faults.delay === true && { delay: BETWEEN_SERVICES }),
  };
}

/** The goal for one run. A play reaches it if the first check fails. */
export function wonByChecks(goal: Goal<Fields>, results: readonly CheckResult[] | undefined): Goal<Fields> {
  if (goal.when !== undefined || goal.atEnd !== undefined) return goal;
  const failure = results?.[0]?.failure;
  return { won: () => failure!.says, ...goal, atEnd: () => failure !== undefined && !failure.isMistake };
}
