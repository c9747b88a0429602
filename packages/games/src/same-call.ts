/** Recognizes a move on a call of a service after a repair has changed the call's query or body, and thus the name of the move. */
import type { Turn } from "@lightcone/diagrams/game";

type Move = Pick<Turn, "name" | "edits">;

/** Whether both moves do the same to a call with the same method and path, at the same place among the messages of its link. */
export function targetsSameCall(a: Move, b: Move): boolean {
  const target = identifyCall(a);
  return target !== null && target === identifyCall(b);
}

/** Finds `PUT /stock` in `Delay “PUT /stock?version=1: 25” from shop to store`. */
const ROUTE = /“([A-Z]+ \/[^\s?”]*?):?[\s?”]/;

function identifyCall({ name, edits }: Move): string | null {
  const route = ROUTE.exec(name)?.[1];
  const fault = edits[0]?.edit;
  if (route === undefined || fault === undefined || !("nth" in fault)) return null;
  return JSON.stringify([route, fault.kind, fault.from, fault.to, fault.nth]);
}
