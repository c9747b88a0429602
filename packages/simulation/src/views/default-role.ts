import type { Value } from "../trace/execution.ts";
import { isRecord } from "../values/is-record.ts";
import type { StateView } from "./state-view.ts";

/** The role and the term, if a state has fields with the usual names. */
export function defaultRoleAndTerm(state: Value): StateView {
  if (!isRecord(state) || typeof state["role"] !== "string") return {};
  const term = state["term"] ?? state["currentTerm"];
  return { role: state["role"], ...(typeof term === "number" && { term }) };
}
