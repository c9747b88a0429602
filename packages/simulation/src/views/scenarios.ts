/** What an author writes so that the opponent generates scenarios for a scene of services. */
import { surroundingsOf } from "../protocol/live.ts";
import type { NodeId } from "../protocol/protocol.ts";
import type { Run } from "../runs/run.ts";
import { isRecord } from "../values/is-record.ts";
import { Mistake } from "../values/mistake.ts";
import { aFunction, check, listOf, orAbsent, record, refuse, type Shape, text } from "../values/shape.ts";
import type { Untyped } from "../values/untyped.ts";
import { checkBetween } from "./moves.ts";
import type { PictureOptions } from "./picture-options.ts";

/** Lets the opponent choose a value. Put the most ordinary one first, because a failure is shrunk toward it. */
type Any = {
  of<const Value>(first: Value, ...others: readonly Value[]): Value;
  /** An integer from 0 to `most`. */
  upTo(most: number): number;
};

/** The request of one generated customer. */
export type GeneratedRequest = {
  readonly operation: unknown;
  /** The service that receives it. Default: the first one. */
  readonly at?: NodeId;
  /** Data about this request for the scene's routes and checks. The answer's code does not get it. */
  readonly facts?: Readonly<Record<string, Untyped>>;
};

type Customer = {
  /** A text of letters, digits and hyphens that no other customer has. */
  readonly id: string;
  readonly atMs: number;
  readonly any: Any;
  readonly earlier: readonly (Required<GeneratedRequest> & { readonly atMs: number })[];
};

type MessageLimits = {
  /** Only the messages between these two services, in either direction. Default: those between all services. */
  readonly between?: readonly [NodeId, NodeId];
  /** The most such faults for one call, together with its retries and their answers. */
  readonly perCall?: number;
  /** The most such faults in one scenario. */
  readonly times?: number;
};

type NodeLimits = {
  readonly nodes: readonly NodeId[];
  /** The most such faults in one scenario. */
  readonly times?: number;
};

/** The conditions that a repair must withstand. A kind of fault happens only if it is named here. */
export type Limits = {
  /** The most customers in one scenario. Each sends one request. Give it if, and only if, the scenarios have a `request`. */
  readonly customers?: number;
  /** The longest time between two customers. Default: two hours. */
  readonly longestGapMs?: number;
  /** The shortest and the longest time that a message takes. Default: the scene's `latencyMs`. */
  readonly latencyMs?: readonly [number, number];
  readonly lose?: MessageLimits;
  /** `upToMs` says how late a message can be. */
  readonly delay?: MessageLimits & { readonly upToMs: number };
  /** A paused node does nothing for up to `upToMs`, and its messages wait. */
  readonly pause?: NodeLimits & { readonly upToMs: number };
  /** A crashed node restarts within `upToMs`, or never if that is left out. Any of its latest calls and answers may get lost. */
  readonly crash?: NodeLimits & { readonly upToMs?: number };
  /** On each node, `Date` and `performance.now` are ahead or behind by a constant time of up to `offByMs`. */
  readonly clocks?: { readonly offByMs: number };
  /** The most faults of all kinds in one scenario. */
  readonly faults?: number;
  /** The longest time of all delays, pauses and crashes of one scenario together. */
  readonly totalMs?: number;
  /** Further sentences for readers, about the facts that `request` and `state` let the opponent choose. */
  readonly notes?: readonly string[];
};

export type Scenarios = {
  /** The request of one more customer. Without it, no customers come, and the services act on their own from their `start`. */
  request?(customer: Customer): GeneratedRequest;
  /** Fields that replace those of the first `state` of tables, by the names of the services. */
  state?(choices: { readonly any: Any }): Readonly<Record<NodeId, object>>;
  /**
   * Sentences for the story of a failure, by the names of facts and of fields of states. Each function gets an unusual
   * value, and the customer or the service that has it. If it returns no text, the story leaves the value out.
   */
  readonly words?: Readonly<Record<string, (value: Untyped, owner: string) => string | false | undefined>>;
  readonly limits: Limits;
};

const MOST_CUSTOMERS = 500;
const LONGEST_MS = 86_400_000;

const upTo = (most: number) =>
  check<number>(
    (value) => Number.isInteger(value) && (value as number) >= 1 && (value as number) <= most,
    `a whole number from 1 to ${most}`,
  );

const times = orAbsent(upTo(1_000));
const duration = upTo(LONGEST_MS);

const range: Shape<readonly [number, number]> = (value, where) => {
  const [least = 1, most = 0, ...more] = listOf(duration)(value, where);
  const isRange = least <= most && more.length === 0;
  return isRange ? [least, most] : refuse(value, where, "the least and the most, such as [10, 150]");
};

const nodes: Shape<readonly NodeId[]> = (value, where) => {
  const names = listOf(text)(value, where);
  return names.length > 0 ? names : refuse(value, where, 'at least one service, such as ["shop"]');
};

const ofMessages = { between: checkBetween, perCall: times, times };

const readLimits = record<Limits>({
  customers: orAbsent(upTo(MOST_CUSTOMERS)),
  longestGapMs: orAbsent(duration),
  latencyMs: orAbsent(range),
  lose: orAbsent(record<MessageLimits>(ofMessages)),
  delay: orAbsent(record<NonNullable<Limits["delay"]>>({ ...ofMessages, upToMs: duration })),
  pause: orAbsent(record<NonNullable<Limits["pause"]>>({ nodes, upToMs: duration, times })),
  crash: orAbsent(record<NonNullable<Limits["crash"]>>({ nodes, upToMs: orAbsent(duration), times })),
  clocks: orAbsent(record<NonNullable<Limits["clocks"]>>({ offByMs: duration })),
  faults: times,
  totalMs: orAbsent(duration),
  notes: orAbsent(listOf(text)),
});

const readWords: Shape<NonNullable<Scenarios["words"]>> = (value, where) => {
  if (!isRecord(value))
    return refuse(
      value,
      where,
      "functions by the names of facts, as in { kg: (kg) => `It weighs ${kg} kg.` }",
    );
  for (const [name, word] of Object.entries(value)) aFunction(word, `${where}.${name}`);
  return value as NonNullable<Scenarios["words"]>;
};

export const readScenarios = record<Scenarios>({
  request: orAbsent(aFunction),
  state: orAbsent(aFunction),
  words: orAbsent(readWords),
  limits: readLimits,
});

/** Throws a `Mistake` if the scenarios of a picture do not fit it or its run. */
export function checkScenarios(
  { scenarios, checks }: PictureOptions,
  run: Pick<Run, "protocol" | "nodes">,
): void {
  if (surroundingsOf(run.protocol).patienceMs === undefined)
    throw new Mistake("Only a run of simulateServices can have scenarios. For another run, write cases.");
  if (checks === undefined)
    throw new Mistake("The scene has scenarios, but no checks to judge them by: add checks.");
  checkCustomers(scenarios!);
  checkLimits(scenarios!.limits, run.nodes);
}

function checkCustomers({ request, limits }: Scenarios): void {
  if (request !== undefined && limits.customers === undefined)
    throw new Mistake(
      "scenarios has a request, but scenarios.limits.customers is missing: give the most customers in one scenario, such as 10.",
    );
  const needless = (["customers", "longestGapMs"] as const).find((name) => limits[name] !== undefined);
  if (request === undefined && needless !== undefined)
    throw new Mistake(
      `scenarios.limits has ${needless}, but no customer can come without scenarios.request: add that function, or remove ${needless}.`,
    );
}

function checkLimits({ lose, delay, pause, crash }: Limits, services: readonly NodeId[]): void {
  const named = { lose: lose?.between, delay: delay?.between, pause: pause?.nodes, crash: crash?.nodes };
  for (const [kind, names = []] of Object.entries(named)) {
    const unknown = names.find((name) => !services.includes(name));
    if (unknown !== undefined)
      throw new Mistake(
        `scenarios.limits.${kind} names "${unknown}", which is not a service of this scene: use ${services.join(", ")}.`,
      );
  }
}
