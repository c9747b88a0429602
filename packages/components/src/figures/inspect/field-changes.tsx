import { changeOf, fieldsIn, latestBy, type Layout, type StateField } from "@lightcone/diagrams/executions";
import { useState } from "react";
import type { OpenPart } from "./other-parts.tsx";

type FieldChangesProps = {
  readonly event: number;
  readonly layout: Layout;
  readonly onGo: (event: number) => void;
  readonly open: OpenPart;
};

/** Moves the cursor between the events that change one field of one node. */
export function FieldChanges({ layout, event, onGo, open }: FieldChangesProps) {
  const { execution } = layout;
  const { nodes, events, states, skipped, total } = execution;
  const [chosen, choose] = useState<(StateField & { readonly label: string }) | null>(null);
  // The list is long, so only the acting node's part of it follows the cursor until the reader uses it.
  const [isUsed, setUsed] = useState(false);
  const acting = events[event]!.node;
  const fields = latestBy(layout, event)
    .flatMap((last, node) =>
      last === null || !(isUsed || node === acting)
        ? []
        : fieldsIn(states[events[last]!.after]).map(({ name, path }) => ({
            node,
            path,
            label: `${nodes[node]}: ${name}`,
          })),
    )
    .sort((a, b) => Number(b.node === acting) - Number(a.node === acting));
  const labels = new Set([...fields, ...(chosen === null ? [] : [chosen])].map(({ label }) => label));

  const button = ({ node, path }: StateField, way: 1 | -1, text: string) => {
    const found = changeOf(execution, { node, path }, event, way);
    const goesOn =
      open !== null && (way === 1 ? (skipped ?? 0) + events.length < total : skipped !== undefined);
    const go = () => {
      if (found !== null) onGo(found);
      else if (goesOn) open({ node, path, way, from: event + (skipped ?? 0) });
    };
    return (
      <button type="button" className="lc-button" aria-disabled={found === null && !goesOn} onClick={go}>
        {text}
      </button>
    );
  };
  return (
    <span className="lc-field-changes">
      <select
        aria-label="Find changes of a field"
        value={chosen?.label ?? ""}
        onFocus={() => setUsed(true)}
        onPointerEnter={() => setUsed(true)}
        onChange={({ target }) => choose(fields.find(({ label }) => label === target.value) ?? null)}
      >
        <option value="">Find changes of…</option>
        {[...labels].map((label) => (
          <option key={label} value={label}>
            {label}
          </option>
        ))}
      </select>
      {chosen !== null && button(chosen, -1, "Last change")}
      {chosen !== null && button(chosen, 1, "Next change")}
    </span>
  );
}
