import type { HistoryEvent } from "@lightcone/simulation";
import { canonicalText } from "@lightcone/simulation/parts";
import { checkEventual } from "./check-eventual.ts";
import { checkObject } from "./check-object.ts";
import { checkWorkload } from "./check-workload.ts";
import { type DataType, defaultLevel, isTransactional } from "./options.ts";
import {
  fieldOf,
  type Findings,
  isReadStep,
  nameOf,
  noFindings,
  noOperations,
  type Question,
  stepsIn,
  type Task,
} from "./task.ts";

/** The search copies a set for each element. Above this size, the check of whole sets is much faster. */
const mostSearchedElements = 200;

const withoutReads =
  "No operation read a value, so any system would pass. Add reads to the workload, and check that they succeed.";

/** Checks the events as a data type. A history that any system could have produced is untested. */
export function checkEvents(recognized: DataType, task: Task): Findings | Question {
  const found =
    task.options.consistency === "eventual" ? checkEventual(recognized, task) : decide(recognized, task);
  if (!("outcome" in found) || found.outcome !== "valid" || task.events.some(isObservation)) return found;
  return { ...noFindings(found.model, found.property), outcome: "empty", why: withoutReads };
}

/** Chooses the checker for a data type, and tries a second one if the first one cannot decide. */
function decide(recognized: DataType, task: Task): Findings | Question {
  const { events, options } = task;
  const elements = recognized === "set" ? elementsOfWholeSet(task) : null;
  const isLarge = options.model === undefined && elements !== null && elements > mostSearchedElements;
  const model = isLarge || (elements !== null && options.level !== undefined) ? "whole-set" : recognized;
  const start = noFindings(model, isTransactional(model) ? (options.level ?? defaultLevel) : "linearizable");
  const why = whyEmpty(events);
  if (why !== null) return { ...start, outcome: "empty", why };
  task.partial(start);

  if (!isTransactional(model)) {
    const found = checkObject(model, task);
    if (!("outcome" in found) || found.outcome !== "unknown" || elements === null) return found;
    const second = checkWorkload("whole-set", task);
    return second.outcome === "unknown" ? found : second;
  }
  const found = checkWorkload(model, task);
  if (model !== "rw-register" || found.outcome !== "unknown" || found.property !== "strict-serializable")
    return found;
  return searchedToo(found, task);
}

/** Transactions are strict serializable exactly if they are linearizable as operations on all registers together. */
function searchedToo(found: Findings, task: Task): Findings {
  if ((task.options.initial ?? null) !== null) return found;
  task.partial(found);
  const initial = Object.fromEntries(found.initial.map(({ key, value }) => [key ?? "", value]));
  const options = { ...task.options, initial };
  const second = checkObject("multi-register", { ...task, options, partial: () => {} });
  if (!("outcome" in second) || second.outcome === "unknown") return found;
  const { outcome, keys, history, linearizability } = second;
  const note =
    "The dependencies leave strict serializability open, so a search for an order of the transactions decided it.";
  return { ...found, outcome, why: null, keys, history, linearizability, notes: [...found.notes, note] };
}

/** The number of elements of a set that only grows, from empty and by distinct elements; null for any other set. */
function elementsOfWholeSet({ events, options }: Task): number | null {
  const elements = new Set<string>();
  for (const event of events) {
    const name = nameOf(event);
    if (name !== "read" && (name !== "add" || typeof event.result === "boolean")) return null;
    if (name !== "add" || event.kind !== "invoke") continue;
    const element = canonicalText([fieldOf(event, "key"), fieldOf(event, "value")]);
    if (elements.has(element)) return null;
    elements.add(element);
  }
  return options.initial === undefined ? elements.size : null;
}

/** Operations that succeed in every state and return nothing about it. */
const blind = ["write", "put", "enqueue", "push", "transfer"];

/** Operations that show something about the state only if they return a number or a boolean. */
const updates = ["add", "increment", "remove", "append", "delete"];

function isObservation(event: HistoryEvent): boolean {
  if (event.kind !== "ok") return false;
  const name = nameOf(event);
  if (name === "txn") return stepsIn(event.result).some(isReadStep);
  if (updates.includes(name)) return typeof event.result === "number" || typeof event.result === "boolean";
  return !blind.includes(name);
}

/** Why the history shows no working system; null if an operation succeeded. */
function whyEmpty(events: readonly HistoryEvent[]): string | null {
  if (events.some(({ kind }) => kind === "ok")) return null;
  return events.length === 0
    ? noOperations
    : "No operation is known to have succeeded, so any system would pass. Check that the clients reached the system.";
}
