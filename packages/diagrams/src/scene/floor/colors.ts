/** The colors of a scene. A server has that of its place among the nodes. Clients are gray, because their places differ between runs. */
import { NODE_COLORS } from "../../svg/palette.ts";
import { nodeClass } from "../../svg/style-sheet.ts";
import type { Staging } from "../staging.ts";

/** The class that gives the marks of a node their color. */
export const actorClass = ({ clients }: Staging, node: number): string =>
  clients.some((client) => client.node === node) ? "lc-sc-client" : nodeClass(node);

/** The classes that turn the clients of a space-time diagram gray. In a crowd, a color that a server has too remains. */
export function grayLanes({ clients, servers }: Staging): string {
  const taken = new Set(servers.map(nodeClass));
  const colors = clients.flatMap(({ node }) => (node === null ? [] : nodeClass(node)));
  return [...new Set(colors)]
    .filter((color) => !taken.has(color))
    .map((color) => `${color}-is-client`)
    .join(" ");
}

const laneSelectors = Array.from(
  { length: NODE_COLORS },
  (_, node) => `.${nodeClass(node)}-is-client .${nodeClass(node)}`,
);

export const clientColorRule = `${[".lc-floor .lc-sc-client", ...laneSelectors].join(", ")} { --lc-node: var(--lc-quiet); }`;
