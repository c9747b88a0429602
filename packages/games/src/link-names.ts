/** Checks the nodes to which a scene limits its losses and delays. */
import { listed } from "@lightcone/base";
import { Mistake, type Run } from "@lightcone/simulation";

/** Throws a `Mistake` if a `between` names neither a node of the run nor the client of a move. */
export function checkLinkNames({ protocol: { picture } }: Run, nodes: readonly string[]): void {
  const goal = typeof picture?.goal === "object" ? picture.goal : undefined;
  const moves = [picture?.moves, goal?.repair?.moves].flatMap((named) => Object.entries(named ?? {}));
  const actions = moves.flatMap(([name, move]) => [move].flat().map((action) => ({ name, action })));
  const clients = actions.flatMap(({ action }) => ("client" in action ? action.client : []));
  const known = [...new Set([...nodes, ...clients])];
  function check(ends: readonly string[] | undefined, where: string): void {
    const unknown = ends?.find((end) => !known.includes(end));
    if (unknown === undefined) return;
    throw new Mistake(
      `In ${where}, between names the unknown node “${unknown}”. Choose from ${listed(known)}.`,
    );
  }
  check(goal?.faults?.between, "goal.faults");
  for (const { name, action } of actions)
    if ("between" in action) check(action.between, `the move “${name}”`);
}
