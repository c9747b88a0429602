/**
 * ABD for clients that cannot wait forever: a node answers even if no majority has answered it in time, as during a
 * partition. A labeled answer promises nothing. The unlabeled answers must still be linearizable.
 */
import { defineProtocol, effects, type HistoryEvent, Mistake } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { abd, type Message, type Pending, type State } from "./abd.ts";

/**
 * What the node tells the client of an unfinished operation: nothing yet; that it did not happen, and the node gives it
 * up; the usual answer, as if nothing were wrong; or that answer labeled `{ unconfirmed }`, while the node keeps
 * trying.
 */
export type InDoubt = "wait" | "refuse" | "guess" | "label";

const { reply, refuse, setTimer } = effects<Message, "patience">();

function unknownAction(action: unknown, { f, phase }: Pending): Mistake {
  const given =
    typeof action === "string"
      ? `"${action}"`
      : action === undefined
        ? "nothing"
        : "a value that is not a string";
  return new Mistake(
    `For a ${f} in the phase "${phase}", the rule returned ${given}. It must return "wait", "refuse", "guess" or "label".`,
  );
}

/**
 * ABD in which `inDoubt` decides about each operation that is unfinished after `patienceMs`.
 *
 * @example
 * // A hears from no other node.
 * simulate(abdInDoubt(() => "label"), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous(), links: lossy({ probability: 0 }) }),
 *   workload: readersAndWriters({ writers: 1, readers: 1 }),
 *   faults: [isolate("A", { atMs: 0 })],
 * }).history;
 */
export function abdInDoubt(
  inDoubt: (pending: Pending) => InDoubt,
  options: { readonly patienceMs?: number } = {},
) {
  const { patienceMs = 100 } = checkedOptions("abdInDoubt", options, { patienceMs: "number" });
  const patient = abd();
  return defineProtocol<State, Message, "patience">({
    ...patient,
    name: "ABD with an answer in doubt",

    onRequest(state, request, context) {
      const step = patient.onRequest!(state, request, context);
      return [...step, setTimer("patience", { afterMs: patienceMs }, request.id)];
    },

    onTimer: {
      patience(state, { key: id }) {
        const { [id]: pending, ...others } = state.pending;
        if (!pending) return [state];
        const value = pending.f === "read" ? state.value : pending.value;
        const action = inDoubt(pending);
        switch (action) {
          case "wait":
            return [state];
          case "refuse":
            return [{ ...state, pending: others }, refuse(id, "no majority answers")];
          case "guess":
            return [state, reply(id, pending.f === "read" ? value : null)];
          case "label":
            return [state, reply(id, { unconfirmed: value })];
          default:
            throw unknownAction(action, pending);
        }
      },
    },
  });
}

/**
 * The confirmed part of a history. An operation with a labeled answer counts as unfinished: such a read says nothing, and
 * such a write may take effect at any time, or never.
 *
 * @example
 * const { history: labeled } = simulate(abdInDoubt(() => "label"), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous(), links: lossy({ probability: 0 }) }),
 *   workload: readersAndWriters({ writers: 1, readers: 1 }),
 *   faults: [isolate("A", { atMs: 0 })],
 * });
 * checkLinearizability(register, confirmed(labeled)).kind;
 */
export const confirmed = (history: readonly HistoryEvent[]): readonly HistoryEvent[] =>
  history.filter(({ result }) => typeof result !== "object" || result === null || !("unconfirmed" in result));
