/** Properties of the profile call, which hold whatever its servers do. */
import type { Monitor, NodeView, Protocol } from "@lightcone/simulation";
import type { Front, Message, Server, State, Timer } from "./messages.ts";
import type { Options } from "./options.ts";

export const exactlyOnce = "the effect of a call happens once at most";
export const inTime = "no server begins what nobody waits for";
export const bounded = "no queue is longer than its capacity";
export const withinBudget = "retries stay within their budget";
export const durability = "no restart undoes an effect that a server has confirmed, which takes disks";
export const clocksAgree = "the assumption: no server's clock is behind that of the front end";

type Nodes = readonly NodeView<State>[];

const serversOf = (nodes: Nodes): readonly Server[] =>
  nodes.map(({ state }) => state).filter((state) => state.kind === "server");
const frontIn = (nodes: Nodes): Front | undefined =>
  nodes.map(({ state }) => state).find((state) => state.kind === "front");

/** The number of pages so far, including unfinished ones: each has earned a part of a retry. */
const pagesOf = ({ pages, ended }: Front): number =>
  Object.keys(pages).length + ended.whole + ended.partial + ended.refused;

type Confirmed = { readonly keys: readonly string[]; readonly isKept: boolean };

/** Remembers the calls with an effect whose answers have reached the front end. */
const keeps = (services: Options["services"]): Monitor<State, Confirmed> => {
  const writing = services.filter(({ writes }) => writes).map(({ name }) => `/${name}`);
  return {
    init: { keys: [], isKept: true },
    step({ keys: before }, { kind, cause }, nodes) {
      const message = kind === "message" ? (cause as Message) : null;
      const isConfirmed =
        message?.type === "Answer" && message.isOk && writing.some((name) => message.key.endsWith(name));
      const keys = isConfirmed ? [...new Set([...before, message.key])].sort() : before;
      const isKept = (key: string) => serversOf(nodes).some(({ effects }) => key in effects);
      return { keys, isKept: kind !== "restart" || keys.every(isKept) };
    },
    holds: ({ isKept }) => isKept,
  };
};

export const propertiesOf = ({
  services,
  deadlineMs,
  carriesRemainingTime = false,
  budget,
  capacity,
}: Options): Pick<Protocol<State, Message, Timer>, "always" | "monitors" | "sometimes"> => ({
  monitors: { [durability]: keeps(services) },

  always: {
    [exactlyOnce]: (nodes: Nodes) =>
      serversOf(nodes).every(({ effects }) => Object.values(effects).every((times) => times <= 1)),
    [inTime]: (nodes: Nodes) =>
      serversOf(nodes).every(
        ({ serving }) =>
          serving === null || serving.job.deadline === null || serving.beganAt <= serving.job.deadline,
      ),
    ...(deadlineMs === null || carriesRemainingTime
      ? {}
      : {
          [clocksAgree]: (nodes: Nodes) =>
            serversOf(nodes).every(
              ({ serving }) => serving === null || serving.job.deadline! - serving.beganAt <= deadlineMs,
            ),
        }),
    [bounded]: (nodes: Nodes) => serversOf(nodes).every(({ queue }) => queue.length <= capacity),
    [withinBudget](nodes: Nodes) {
      const front = frontIn(nodes);
      return !front || budget === null || front.sent.retries <= budget.earned * pagesOf(front) + 1e-9;
    },
  },

  sometimes: {
    "a page is whole": (nodes: Nodes) => (frontIn(nodes)?.ended.whole ?? 0) > 0,
    "a page makes do without something": (nodes: Nodes) => (frontIn(nodes)?.ended.partial ?? 0) > 0,
    "something is tried again": (nodes: Nodes) => (frontIn(nodes)?.sent.retries ?? 0) > 0,
  },
});
