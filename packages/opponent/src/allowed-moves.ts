/** The moves of a game with checks, in the form in which the opponent of a second round makes them. */
import { notate } from "@lightcone/diagrams/game";
import type { Goal, GoalFaults, Run } from "@lightcone/simulation";
import { allowedBy, type StoredAction, type StoredMove } from "@lightcone/simulation/parts";
import { storedMove } from "@lightcone/simulation/stored-move";

/** The buttons, and one move for each fault that the menus offer. */
export function allowedMoves(run: Run, { faults }: Goal<unknown>, { hasButtons = true } = {}): StoredMove[] {
  const { moves = {}, clients = [] } = run.protocol.picture ?? {};
  const buttons = Object.entries(moves).map(([name, move]) => storedMove(name, move));
  const allowed = allowedBy(run.options);
  const servers = run.nodes.filter((node) => !clients.includes(node));
  function targetsOf(kind: keyof GoalFaults, all: readonly string[]): readonly string[] {
    const named = faults === undefined || (faults[kind] ?? false);
    if (typeof named === "boolean") return named ? all : [];
    return kind === "lose" || kind === "delay" ? named : all.filter((node) => named.includes(node));
  }
  const onNodes = (kind: "crash" | "restart") =>
    targetsOf(kind, servers).map((node) => moveOf(notate(`${kind}Node`, { node }), kind, [node]));
  const onMessages = (kind: "lose" | "delay") =>
    targetsOf(kind, ["*"]).map((type) =>
      moveOf(notate(`${kind}Message`, { message: type }), kind, [type], faults?.between),
    );
  const ofMenus = [
    ...(allowed.lose ? onMessages("lose") : []),
    ...(allowed.crash ? onNodes("crash") : []),
    ...(allowed.restart ? onNodes("restart") : []),
    ...(allowed.lose ? cuts(servers, targetsOf("cut", servers)) : []),
    ...onMessages("delay"),
  ];
  if (!hasButtons) return ofMenus;
  const isButton = ({ actions }: StoredMove) =>
    buttons.some((button) => JSON.stringify(button.actions) === JSON.stringify(actions));
  return [...buttons, ...ofMenus.filter((move) => !isButton(move))];
}

const moveOf = (
  name: string,
  kind: StoredAction["kind"],
  targets: readonly string[],
  between?: StoredAction["between"],
): StoredMove => ({ name, actions: [{ kind, targets, ...(between && { between }) }] });

function cuts(servers: readonly string[], targets: readonly string[]): StoredMove[] {
  const links = servers
    .flatMap((from, place) => servers.slice(place + 1).map((to) => ({ from, to })))
    .filter(({ from, to }) => targets.includes(from) || targets.includes(to));
  // Of two servers, cutting one off is the same as cutting their link.
  const isolated = servers.length > 2 ? targets : [];
  return [
    ...links.map((ends) => moveOf(notate("cutLinkBetween", ends), "cut", [ends.from, ends.to])),
    ...isolated.map((node) => moveOf(notate("isolateNode", { node }), "isolate", [node])),
    ...links.map((ends) => moveOf(notate("repairLinkBetween", ends), "repair", [ends.from, ends.to])),
    ...isolated.map((node) => moveOf(notate("reconnectNode", { node }), "repair", [node])),
  ];
}
