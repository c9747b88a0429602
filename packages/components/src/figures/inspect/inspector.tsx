import { fieldsAround, sentence, type Execution, type Field } from "@lightcone/diagrams/executions";
import { useLayoutEffect, useRef } from "react";

export type InspectorProps = {
  readonly execution: Execution;
  readonly event: number;
};

/**
 * A card with the event at the pointer or the focus, and its node's state before and after. It lies over the page and
 * moves nothing.
 */
export function Inspector({ execution, event }: InspectorProps) {
  const card = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => placeInSight(card.current!), [event]);
  const fields = fieldsAround(execution, event);
  const isFirst = execution.events[event]?.before === null;
  return (
    // A click in the card must not take the focus: the card would disappear.
    <div className="lc-inspector" translate="no" ref={card} onMouseDown={(press) => press.preventDefault()}>
      <p>{sentence(execution, event)}</p>
      {fields.length > 0 && (
        <table>
          <thead>
            <tr>
              <th scope="col">State</th>
              {!isFirst && <th scope="col">before</th>}
              <th scope="col">after</th>
            </tr>
          </thead>
          <tbody>
            {fields.map((field) => (
              <Row key={field.name} field={field} isFirst={isFirst} />
            ))}
          </tbody>
        </table>
      )}
    </div>
  );
}

function Row({
  field: { name, before, after, isChanged },
  isFirst,
}: {
  readonly field: Field;
  readonly isFirst: boolean;
}) {
  const isMarked = isChanged && !isFirst;
  return (
    <tr className={isMarked ? "lc-changed" : undefined}>
      <th scope="row">
        <div>{name}</div>
      </th>
      {!isFirst && <td>{before ?? "–"}</td>}
      <td>{isMarked ? <ins>{after ?? "–"}</ins> : (after ?? "–")}</td>
    </tr>
  );
}

/** Places the card under the picture and the player's bar if there is room in the window, otherwise above the picture. */
function placeInSight(card: HTMLElement): void {
  const { top, bottom } = card.parentElement!.getBoundingClientRect();
  const bar = card.closest(".lc-scene-player")?.querySelector(".lc-scene-bar")?.getBoundingClientRect();
  const end = Math.max(bottom, bar?.bottom ?? 0);
  const isCramped = end + card.offsetHeight > innerHeight && top > card.offsetHeight;
  card.style.setProperty("--bar", `${end - bottom}px`);
  card.dataset["place"] = isCramped ? "above" : "below";
}
