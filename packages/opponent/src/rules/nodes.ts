/** Which nodes a move can strike. */
import type { Execution, StateView } from "@lightcone/simulation";
import type { Allowed } from "@lightcone/simulation/parts";

/** Without a goal, the page gives up an assumption that forbids a fault, and says so. */
const anything: Allowed = { crash: true, restart: true, lose: true, delayMs: null };

export const readAllowedFaults = ({ appearance }: Execution): Allowed => appearance?.allowed ?? anything;

/** The nodes that would count toward `f` beside the target. Crashes that are still to come count too, because the simulator would refuse them after this one. */
export function listOtherFailures(execution: Execution, micros: number, target: number): string[] {
  const { events, nodes } = execution;
  const { f = Infinity, faulty = [] } = readAllowedFaults(execution);
  const others = new Set(faulty.filter((node) => node !== nodes[target]));
  for (const { kind, node, at } of events) {
    const isLater = at > micros;
    if (isLater && (others.size >= f || (node === target && kind === "restart"))) break;
    if (kind === "crash" && node !== target) others.add(nodes[node]!);
    if (kind === "restart") others.delete(nodes[node]!);
  }
  return [...others];
}

export type Candidate = { readonly isDown: boolean; readonly view: StateView };

/** The word by which a move can choose a node without its name. */
export const readRole = ({ isDown, view }: Candidate): string | undefined =>
  isDown ? "crashed" : view.role?.split(/[ ,]/)[0];

/** The server with a name, or else with a role. Of two leaders, the one with the later term is meant. */
export function findServer(
  { nodes }: Execution,
  servers: readonly number[],
  target: string,
  inspect: (node: number) => Candidate,
): number | undefined {
  const readTerm = (node: number) => Number(/\d+/.exec(String(inspect(node).view.term))?.[0] ?? 0);
  const fits = (node: number) => readRole(inspect(node)) === target;
  const named = servers.find((node) => nodes[node] === target);
  return named ?? servers.filter(fits).sort((a, b) => readTerm(b) - readTerm(a))[0];
}
