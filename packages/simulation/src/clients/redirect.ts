import type { NodeId } from "../protocol/protocol.ts";
import { isRecord } from "../values/is-record.ts";
import type { Reply } from "./client.ts";

/** The node that a client has asked, and the number of redirects that it has followed since its last timeout. */
export type Route = { readonly to: NodeId; readonly hops: number };

/** The node that a client asks after this many timeouts. It takes the `entries` in turn, or all nodes if the run has none of them. */
export function chooseNode(
  first: NodeId | number,
  tries: number,
  cluster: readonly NodeId[],
  entries?: readonly NodeId[],
): NodeId {
  const present = entries?.filter((node) => cluster.includes(node));
  const nodes = present?.length ? present : cluster;
  const place = typeof first === "number" ? first : nodes.indexOf(first);
  return place < 0 && tries === 0 ? (first as NodeId) : nodes[(place + tries) % nodes.length]!;
}

/** Whether a reply comes from the effect `redirect`. */
export const isRedirect = ({ outcome, result }: Reply): boolean =>
  outcome === "fail" && isRecord(result) && "redirectTo" in result;

/**
 * Where a client asks next. Null if it keeps waiting: a late or duplicated redirect must not multiply the request, and
 * nodes that point at each other must not keep the client busy.
 */
export function follow(
  route: Route,
  { result }: Reply,
  from: NodeId,
  cluster: readonly NodeId[],
): Route | null {
  if (from !== route.to || route.hops >= cluster.length - 1) return null;
  const { redirectTo } = result as { readonly redirectTo: NodeId };
  const isUseful = redirectTo !== from && cluster.includes(redirectTo);
  const to = isUseful ? redirectTo : cluster[(cluster.indexOf(from) + 1) % cluster.length]!;
  return { to, hops: route.hops + 1 };
}
