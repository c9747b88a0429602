/** The servers, links and messages that a scene draws at every size. Only these have menus, so the rules of games ask too. */
import type { Moment } from "./moment.ts";
import type { Client, Pair, Staging } from "./staging.ts";

const MOST_NODES = 64;
const MOST_ROWS = 12;
/** With more rows, only neighbors have a lasting link. */
export const FEW_ROWS = 3;
export const MOST_FLIGHTS = 80;
/** Even the lowest drawing has room for one client on each side. */
const FEW_CLIENTS = 2;

const hasRows = ({ stateView }: Staging) => stateView === "logs" || stateView === "clock";

/** The first items, in their order. If a failure has more, those with a part in it go first. */
function limited<Item>(
  { focus }: Staging,
  items: readonly Item[],
  most: number,
  nodeOf: (item: Item) => number | null,
): readonly Item[] {
  if (focus === null || items.length <= most) return items.slice(0, most);
  const important = focus.nodes.flatMap((node) => items.filter((item) => nodeOf(item) === node));
  const kept = [...new Set([...important, ...items])].slice(0, most);
  return items.filter((item) => kept.includes(item));
}

export const drawnServers = (staging: Staging): readonly number[] =>
  limited(staging, staging.servers, hasRows(staging) ? MOST_ROWS : MOST_NODES, (node) => node);

/** A failure keeps the author's own `clients`, but only those of a workload that have a part in it. */
export function drawnClients(staging: Staging, most = Infinity): readonly Client[] {
  const { execution, clients, focus } = staging;
  const own = execution.nodes.length - execution.clients;
  const matters = ({ node }: Client) =>
    focus === null || (node !== null && (node < own || focus.nodes.includes(node)));
  return limited(staging, clients.filter(matters), most, ({ node }) => node);
}

/** Whether the link of one of the staging's pairs is drawn even without a message or a cut. */
export function isLinkDrawn(staging: Staging, { a, b }: Pair): boolean {
  const { servers, stateView } = staging;
  if (!hasRows(staging)) return stateView !== "ring";
  return servers.length <= FEW_ROWS || servers.indexOf(b) - servers.indexOf(a) === 1;
}

/** The messages on their way that a drawing may leave out, because they are too many or one of their nodes has no room. */
export function undrawnFlights(staging: Staging, { flights }: Moment): Moment["flights"] {
  const seated = [...drawnServers(staging), ...drawnClients(staging, FEW_CLIENTS).map(({ node }) => node)];
  return flights.filter(
    ({ from, to }, index) => index >= MOST_FLIGHTS || !seated.includes(from) || !seated.includes(to),
  );
}
