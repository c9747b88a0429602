import { keyValue } from "lightcone/checkers";
import {
  type Checks,
  fails,
  type Scenario,
  serviceChecks,
  serviceModel,
  type Variation,
} from "lightcone/checkers/judge";
import { amnesic, effects, type HistoryEvent, type NodeView, type Run } from "lightcone/simulation";
import { type Answer, type Role, viewAdvice, viewAt, viewIn, viewInvariants, wrongView } from "./views.ts";

/** The first view with a backup must exist by this time. Scripted clients and faults begin afterward. */
export const settledMs = 1_000;

/** The servers, by their roles at that time. */
export type Roles = { primary: string; backup: string; spare: string };

type Plan = (roles: Roles, seed: number, preview: (changes: Variation) => Run) => Variation;
type Scenarios = Record<string, Scenario<unknown> & { plan?: Plan }>;

export const servers = ["A", "B", "C"];
export const model = { ...serviceModel(3), storage: amnesic };

export function clusterChecks(answer: Answer, given: Scenarios): Checks {
  const versions = { V: guidingClients(answer) };
  const scenarios = Object.entries(given).map(([id, { plan, ...scenario }]) => {
    const vary: Scenario<unknown>["vary"] = (seed, preview) => ({
      versions,
      ...plan?.(rolesIn(answer, preview({ versions, until: { timeMs: settledMs } })), seed, (changes) =>
        preview({ versions, ...changes }),
      ),
    });
    // With fewer or earlier faults, a script could need the rules of a later stage.
    return [id, { shrink: scenario.harsh !== undefined, ...scenario, vary }];
  });
  return serviceChecks(withProperties(answer), {
    specification: keyValue,
    nodes: [...servers, "V"],
    targets: servers,
    model,
    workload: null,
    recoverMs: 3_000,
    invariants: viewInvariants(answer),
    wrongHistory: refusal,
    advice: viewAdvice,
    // Some scenarios let the service stop answering, but it must have worked before.
    sometimes: {
      "the view had a primary and a backup": (run) => hadBothRoles(answer, run),
      "an operation succeeded": ({ history }) =>
        history.length === 0 || history.some(({ kind }) => kind === "ok"),
    },
    seeds: 0,
    scenarios: Object.fromEntries(scenarios),
  });
}

function hadBothRoles(answer: Answer, { trace: { events }, nodes }: Run): boolean {
  return events.state.some((state, event) => {
    const view = nodes[events.node.at(event)] === "V" && state ? viewIn(answer, state) : null;
    return Boolean(view?.primary && view.backup);
  });
}

function refusal(history: readonly HistoryEvent[]) {
  const client = history.find(({ kind }) => kind === "fail")?.client;
  if (client === undefined) return null;
  return fails(`A server refuses a request of ${client}, but every operation must succeed in the end.`, {
    reason: "refused",
    advice: "A refusal is final. Use redirect, or let the client retry.",
  });
}

/** If a role is vacant, any server gets it, and the scenario itself shows the failure. */
export function rolesIn(answer: Answer, run: Run): Roles {
  const view = run.exception ? null : viewAt(answer, run, settledMs);
  const names = [view?.primary, view?.backup].filter((name) => name && run.nodes.includes(name));
  const [primary, backup, spare] = new Set([...names, ...servers]);
  return { primary: primary!, backup: backup!, spare: spare! };
}

/** The faults are aimed by `currentView`, so it has to tell the truth about a failover. */
export const withoutTakeover = (answer: Answer) => (run: Run) => {
  const { backup } = rolesIn(answer, run);
  const view = viewAt(answer, run, run.options.untilMs);
  return view.primary === backup ? null : wrongView(run, view, `${backup} should have taken over`);
};

/** A client that asks the view service is sent to the primary. The student's code never sees its request. */
function guidingClients(answer: Answer): Role {
  const { Request: _, ...onMessage } = answer.viewService.onMessage;
  const { redirect } = effects<never>();
  return {
    ...answer.viewService,
    onMessage,
    onRequest: (state, { id }) => [state, redirect(id, viewIn(answer, state).primary)],
    view(state) {
      const { number, primary, backup } = viewIn(answer, state);
      return { term: `view ${number}`, primary, backup };
    },
  };
}

/** The server, with the `always` properties of both roles. Each property sees only the nodes of its role. */
function withProperties({ server, viewService }: Answer): Role {
  const own = ({ always = {} }: Role, isViewService: boolean) =>
    Object.entries(always).map(([name, holds]) => [
      name,
      (nodes: readonly NodeView<unknown>[]) =>
        holds(nodes.filter(({ id }) => (id === "V") === isViewService)),
    ]);
  return { ...server, always: Object.fromEntries([...own(server, false), ...own(viewService, true)]) };
}

/** Fails if a message with this text reaches the view service, or passes between servers after `sinceMs`. */
export const travels =
  (text: string, sinceMs: number) =>
  ({ trace: { envelopes }, names }: Run) => {
    for (let i = 0; i < envelopes.length; i++) {
      const from = names[envelopes.from.at(i)]!;
      const to = names[envelopes.to.at(i)]!;
      if (!servers.includes(from) || !JSON.stringify(envelopes.message[i]).includes(text)) continue;
      const atMs = envelopes.sentAt.at(i) / 1000;
      const event = envelopes.sentBy.at(i);
      const sending = `${from} sends the value "${text}" to ${to}`;
      if (to === "V")
        return fails(`${sending}, but the view service must not see the data.`, {
          reason: "data at V",
          advice: "Keep the store and the operations out of the pings.",
          event,
        });
      if (servers.includes(to) && atMs > sinceMs)
        return fails(`${sending}, long after it was written.`, {
          reason: "whole state",
          advice: "Send only the new operations, not the whole store.",
          event,
        });
    }
    return null;
  };
