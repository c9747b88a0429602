import { cutText } from "@lightcone/base";
import { latestBy, shownState, statePicture, type Layout, type Value } from "@lightcone/diagrams/executions";
import { memo, useState } from "react";
import { nodeOf } from "../nodes.tsx";

type WorldProps = { readonly layout: Layout; readonly event: number };

/** The state of every node after an event, with its changes marked. */
export const World = memo(function World({ layout, event }: WorldProps) {
  const picture = statePicture(layout, event);
  return picture && nodeOf(picture);
});

/** A view leaves things out, and a bug may be among them. */
export function FullStates({ layout, event }: WorldProps) {
  const [isOpen, setOpen] = useState(false);
  const { nodes, states, events } = layout.execution;
  const textOf = (last: number | null, node: number) =>
    last === null || !layout.shows.node(node) ? [] : `${nodes[node]}: ${allOf(states[events[last]!.after])}`;
  return (
    <details className="lc-full-states" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>Full state</summary>
      {isOpen && <pre tabIndex={0}>{latestBy(layout, event).flatMap(textOf).join("\n")}</pre>}
    </details>
  );
}

/** The longest text of a whole state: nobody would read more. */
const longest = 20_000;

function allOf(state: Value | undefined): string {
  const text = JSON.stringify(shownState(state), null, 2) ?? "";
  return text.length > longest ? cutText(text, longest) : text;
}
