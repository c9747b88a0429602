import {
  fieldsAround,
  sentence,
  type Execution,
  type Field,
  type Orientation,
} from "@lightcone/diagrams/executions";
import { useEffect, useLayoutEffect, useRef } from "react";
import { createPortal } from "react-dom";

export type InspectorProps = {
  readonly execution: Execution;
  readonly event: number;
  readonly orientation: Orientation;
  /** Whether the time cursor is at the event. */
  readonly isSelected: boolean;
};

/**
 * A card with the event at the pointer or the focus, and its node's state before and after. It lies over the page and
 * moves nothing.
 */
export function Inspector({ execution, event, orientation, isSelected }: InspectorProps) {
  const card = useRef<HTMLDivElement>(null);
  const isTall = orientation === "vertical";
  useLayoutEffect(() => {
    if (isTall) uncoverChosen(card.current!);
    else placeInSight(card.current!);
  }, [event, isTall]);
  useEffect(() => (isTall ? giveWay(card.current!) : undefined)); // the panel may appear after the card
  const fields = fieldsAround(execution, event);
  const isFirst = execution.events[event]?.before === null;
  const view = (
    // A click in the card must not take the focus: the card would disappear.
    <div
      className={`lc-inspector lc-inspector-${orientation}`}
      data-selected={isSelected || undefined}
      translate="no"
      ref={card}
      onMouseDown={(press) => press.preventDefault()}
    >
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
  // Only a part of a tall picture is visible, so its card is at the bottom of the window, outside any container.
  return isTall
    ? createPortal(
        view,
        document.querySelector("dialog[open]") ?? document.querySelector("main") ?? document.body,
      )
    : view;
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

/** Scrolls so that the card at the bottom of the window does not hide its event. */
function uncoverChosen(card: HTMLElement): void {
  const chosen = document.querySelector(".lc-view-vertical .lc-chosen")?.getBoundingClientRect();
  const hidden = (chosen?.bottom ?? 0) - card.getBoundingClientRect().top;
  if (hidden > 0) scrollBy({ top: hidden + 16 });
}

/** Hides the card while the panel under a tall picture is visible: it says the same and more. */
function giveWay(card: HTMLElement): () => void {
  const figure = document.querySelector(".lc-view-vertical .lc-chosen")?.closest("figure");
  const panel = figure?.querySelector(".lc-moment-panel");
  const observer = new IntersectionObserver(
    ([seen]) => card.classList.toggle("lc-given-way", seen!.isIntersecting),
    { rootMargin: "0px 0px -33% 0px" },
  );
  if (panel != null) observer.observe(panel);
  return () => observer.disconnect();
}

/** Places the card under the picture and its time bar if there is room in the window, otherwise above the picture. */
function placeInSight(card: HTMLElement): void {
  const { top, bottom } = card.parentElement!.getBoundingClientRect();
  const bar = card.closest(".lc-viewer-picture")?.querySelector(".lc-time-bar")?.getBoundingClientRect();
  const end = Math.max(bottom, bar?.bottom ?? 0);
  const isCramped = end + card.offsetHeight > innerHeight && top > card.offsetHeight;
  card.style.setProperty("--time-bar", `${end - bottom}px`);
  card.dataset["place"] = isCramped ? "above" : "below";
}
