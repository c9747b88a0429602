/** How services look in a scene, unless their author gives a view. */
import type { StateView, ViewPart } from "@lightcone/simulation";
import type { Answer, Call } from "./calls.ts";
import type { ServiceState } from "./types.ts";
import { statusTexts } from "./web/statuses.ts";

/** The facts, and whom the node waits for. The fact `role` is shown next to the node's name. */
export function viewOf({ waitsFor, resumedAt: _, role, term, ...facts }: ServiceState): StateView {
  return {
    ...(role != null && { role: String(role) }),
    ...(term != null && { term: typeof term === "number" ? term : String(term) }),
    ...Object.fromEntries(Object.entries(facts).map(([name, value]) => [name, partOf(value)])),
    ...(waitsFor.length > 0 && { "waits for": [...new Set(waitsFor)].join(", ") }),
  };
}

const textOf = (value: unknown) =>
  typeof value === "object" && value !== null
    ? JSON.stringify(value)
    : (value as string | number | boolean | null);

const partOf = (value: unknown): ViewPart => (Array.isArray(value) ? value.map(textOf) : textOf(value));

export const labelOf = (message: Call | Answer): string =>
  message.type === "Call" ? message.request : `${message.status} ${statusTexts[message.status] ?? ""}`.trim();
