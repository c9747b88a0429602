/** How a Dynamo node looks in pictures. */
import type { StateView, VersionsView } from "@lightcone/simulation";
import { ringOf } from "../hash-ring/index.ts";
import { nodesOf } from "./preference-list.ts";
import type { Dynamo, Objects, State } from "./state.ts";

export function view({ options }: Dynamo, { stored, kept, members }: State): StateView {
  const hints = Object.entries(kept).flatMap(([node, objects]) => versionsOf(objects, ` for ${node}`));
  const ring = ringOf(nodesOf(members), options.tokensPerNode).map(({ token, node }) => ({
    at: token,
    owner: node,
  }));
  return {
    stored: { versions: versionsOf(stored) },
    hints: hints.length === 0 ? undefined : { versions: hints },
    ring: { ring, size: 2 ** 32 },
  };
}

const versionsOf = (objects: Objects, suffix = ""): VersionsView["versions"] =>
  Object.entries(objects).flatMap(([key, versions]) =>
    versions.map(({ value, clock }) => ({
      key: key + suffix,
      value: JSON.stringify(value).replaceAll('"', ""),
      version: Object.entries(clock)
        .map(([node, count]) => `${node}:${count}`)
        .sort()
        .join(" "),
    })),
  );
