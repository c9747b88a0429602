import { editingMessages } from "@lightcone/base";
import { useId, useState, type KeyboardEvent } from "react";
import { useMedia } from "../../ui/use-media.ts";
import { useMessages } from "../../ui/page/language.tsx";

export type Pane = "task" | "code" | "result";

/** The style sheet uses the same width. */
const narrow = "(width < 56rem)";

/**
 * The tabs of a workbench. A narrow window shows one pane. A wide one shows the code beside the result: a short task is above the
 * code, and a long one takes turns with the result.
 */
export function usePanes(task: "none" | "short" | "long", first: Pane) {
  const t = useMessages(editingMessages);
  const id = useId();
  const isNarrow = useMedia(narrow);
  const [front, setFront] = useState(first);
  const [side, setSide] = useState<Pane>(task === "long" ? "task" : "result");
  const show = (pane: Pane) => {
    setFront(pane);
    if (pane !== "code") setSide(pane);
  };
  const all: readonly Pane[] = task === "none" ? ["code", "result"] : ["task", "code", "result"];
  const sides: readonly Pane[] = task === "long" ? ["task", "result"] : [];
  const tabbed = isNarrow ? all : sides;
  const selected = isNarrow ? front : side;

  const onKeyDown = (event: KeyboardEvent) => {
    const at = tabbed.indexOf(selected);
    const to = { ArrowLeft: at - 1, ArrowRight: (at + 1) % tabbed.length, Home: 0, End: -1 }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    show(tabbed.at(to)!);
    [...event.currentTarget.querySelectorAll("button")].at(to)!.focus();
  };
  const tabs = tabbed.length > 0 && (
    <div className="lc-workbench-tabs" role="tablist" {...t.label("panes")} onKeyDown={onKeyDown}>
      {tabbed.map((pane) => (
        <button
          key={pane}
          type="button"
          role="tab"
          aria-selected={pane === selected}
          aria-controls={`${id}${pane}`}
          tabIndex={pane === selected ? 0 : -1}
          onClick={() => show(pane)}
        >
          {t.node(pane)}
        </button>
      ))}
    </div>
  );
  /** The attributes of a pane's element. */
  const pane = (name: Pane) => ({
    id: `${id}${name}`,
    className: `lc-pane lc-pane-${name}`,
    role: tabbed.includes(name) ? "tabpanel" : "region",
    tabIndex: name === "code" ? undefined : 0,
    ...t.label(name),
    "data-front": name === front,
  });
  return { tabs, pane, side: task === "short" ? "both" : side, show };
}
