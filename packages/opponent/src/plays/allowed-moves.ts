/** The moves of a game with checks, in the form in which the opponent makes them. */
import type { Goal, GoalFaults, Run } from "@lightcone/simulation";
import { allowedBy, type StoredAction } from "@lightcone/simulation/parts";
import { storedMove } from "@lightcone/simulation/stored-move";
import type { OpponentMove } from "./play.ts";

/** The buttons, and one move for each fault that the menus offer. */
export function listAllowedMoves(
  run: Run,
  { faults }: Goal<unknown>,
  { hasButtons = true } = {},
): OpponentMove[] {
  const { moves = {}, clients = [] } = run.protocol.picture ?? {};
  const buttons = Object.entries(moves).map(([name, move]) => storedMove(name, move));
  const allowed = allowedBy(run.options);
  const servers = run.nodes.filter((node) => !clients.includes(node));
  function selectTargets(kind: keyof GoalFaults, all: readonly string[]): readonly string[] {
    const named = faults === undefined || (faults[kind] ?? false);
    if (typeof named === "boolean") return named ? all : [];
    return kind === "lose" || kind === "delay" ? named : all.filter((node) => named.includes(node));
  }
  const listNodeFaults = (kind: "crash" | "restart") =>
    selectTargets(kind, servers).map((node) => createMove(kind, [node]));
  const listMessageFaults = (kind: "lose" | "delay") =>
    selectTargets(kind, ["*"]).map((type) => createMove(kind, [type], faults?.between));
  const menuMoves: OpponentMove[] = [];
  if (allowed.lose) menuMoves.push(...listMessageFaults("lose"));
  if (allowed.crash) menuMoves.push(...listNodeFaults("crash"));
  if (allowed.restart) menuMoves.push(...listNodeFaults("restart"));
  if (allowed.lose) menuMoves.push(...listLinkFaults(servers, selectTargets("cut", servers)));
  menuMoves.push(...listMessageFaults("delay"));
  if (!hasButtons) return menuMoves;
  const isButton = ({ actions }: OpponentMove) =>
    buttons.some((button) => JSON.stringify(button.actions) === JSON.stringify(actions));
  return [...buttons, ...menuMoves.filter((move) => !isButton(move))];
}

const createMove = (
  kind: StoredAction["kind"],
  targets: readonly string[],
  between?: StoredAction["between"],
): OpponentMove => ({ actions: [{ kind, targets, ...(between && { between }) }] });

function listLinkFaults(servers: readonly string[], targets: readonly string[]): OpponentMove[] {
  const links = servers
    .flatMap((from, index) => servers.slice(index + 1).map((to) => ({ from, to })))
    .filter(({ from, to }) => targets.includes(from) || targets.includes(to));
  // Of two servers, cutting one off is the same as cutting their link.
  const isolated = servers.length > 2 ? targets : [];
  return [
    ...links.map((ends) => createMove("cut", [ends.from, ends.to])),
    ...isolated.map((node) => createMove("isolate", [node])),
    ...links.map((ends) => createMove("repair", [ends.from, ends.to])),
    ...isolated.map((node) => createMove("repair", [node])),
  ];
}
