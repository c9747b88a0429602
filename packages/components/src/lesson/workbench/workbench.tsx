"use client";
import { editingMessages } from "@lightcone/base";
import { handlerOf, type Execution } from "@lightcone/diagrams/executions";
import { useCallback, useEffect, useRef, useState, type MouseEvent, type ReactNode } from "react";
import { AttackButton } from "../cell/attack-button.tsx";
import { onCellKeyCapture } from "../cell/cell-keys.ts";
import { useUndoButton } from "../cell/edit-button.tsx";
import { RunButton } from "../cell/run-button.tsx";
import { useLineLinks } from "../../ui/page/show-line.ts";
import { OnSelectContext } from "../../figures/selection.ts";
import type { WantedPlace } from "../../ui/editor.ts";
import { cellAnchor } from "../../ui/page/anchors.ts";
import { useNotebook } from "../../ui/page/context.ts";
import { isEdited } from "@lightcone/session/saved-work/cell-work";
import { isOfCourse } from "@lightcone/session/session";
import "./workbench.css";
import "./workbench-panes.css";
import { CodePane } from "./code-pane.tsx";
import { Divider } from "./divider.tsx";
import { isKeyboardOpen } from "../../editor/light/above-keyboard.ts";
import { CellTools, useCellTools } from "../cell/cell-tools.tsx";
import { type Pane, usePanes } from "./use-panes.tsx";
import { useMessages } from "../../ui/page/language.tsx";
import { tryLoad } from "@lightcone/session/loading/loader";
import { ErrorBoundary } from "../../ui/error-boundary.tsx";

export type WorkbenchProps = {
  /** The cell whose code produces the result. The editor starts with it. */
  readonly cell: string;
  readonly title: ReactNode;
  /** More controls for the top line. */
  readonly tools?: ReactNode;
  readonly task?: ReactNode;
  /** In a wide window, a short task stays in view, and a long one has a tab. */
  readonly taskSize?: "short" | "long";
  /** The task comes to the front whenever this changes. */
  readonly taskKey?: string | number;
  readonly result: ReactNode;
  /** The pane that a narrow window shows first. By default, that is the task if there is one, and otherwise the code. */
  readonly firstPane?: Pane | undefined;
  /** The main button, which Ctrl+Enter also presses. `stop` is null while nothing runs. */
  readonly action: {
    readonly label: ReactNode;
    readonly run: () => void;
    readonly stop: (() => void) | null;
  };
  /** Makes a cell's game the result. Without it, the workbench offers no attack. */
  readonly onGame?: ((cell: string) => void) | undefined;
};

/** Code and result side by side, or as tabs in a narrow window. It fills its parent, inside a notebook. */
export function Workbench({
  cell,
  title,
  tools,
  task,
  taskSize = "long",
  taskKey,
  result,
  firstPane = task === undefined ? "code" : "task",
  action,
  onGame,
}: WorkbenchProps) {
  const t = useMessages(editingMessages);
  const { session, project, state } = useNotebook(null);
  const root = useRef<HTMLDivElement>(null);
  const [code, setCode] = useState<{ cell: string; wanted: WantedPlace | null }>({ cell, wanted: null });
  const edited = code.cell in state.cells ? code.cell : cell; // another tab may delete a cell
  const { tabs, pane, side, show } = usePanes(task === undefined ? "none" : taskSize, firstPane);
  const [shownTask, setShownTask] = useState(taskKey);
  if (shownTask !== taskKey) {
    setShownTask(taskKey);
    show("task");
  }
  useEffect(() => fitAboveKeyboard(root.current!), []);
  useEffect(() => delayFocusOfTaps(root.current!), []);
  const undo = useUndoButton();
  const resultPane = useRef<HTMLDivElement>(null);

  const showCode = (id: string, wanted: WantedPlace | null = null) => {
    if (!project.cells().some((each) => each.id === id) || !(id in state.cells)) return;
    setCode({ cell: id, wanted });
    show("code");
  };
  useLineLinks(showCode);
  const followCellLink = (event: MouseEvent) => {
    const href = (event.target as Element).closest("a")?.getAttribute("href");
    const linked = session.cells().find(({ id }) => href === `#${cellAnchor(id)}`);
    if (linked === undefined || event.defaultPrevented) return;
    event.preventDefault();
    showCode(linked.id);
  };
  const revealHandler = useCallback(
    async (execution: Execution, event: number) => {
      const jump = await tryLoad(() => import("../../figures/jump.ts"));
      // A new result may select an event by itself, and must not move the code under the reader's hands.
      if (document.activeElement?.closest(".lc-editor")) return;
      const handler = handlerOf(execution, event);
      const found = handler && jump && jump.findHandler(project.cells(), cell, handler);
      setCode((now) => ({ cell: found?.cell ?? now.cell, wanted: found && { ...found, takesFocus: false } }));
    },
    [project, cell],
  );
  const run = () => {
    show("result");
    resultPane.current!.scrollTo({ top: 0, behavior: "instant" }); // the verdict is at the top
    action.run();
  };
  const actions = { run, runAll: run, stop: action.stop, next: () => {}, save: session.save };

  return (
    <div
      ref={root}
      className="lc-workbench"
      {...t.mark()}
      onKeyDownCapture={(event) => onCellKeyCapture(event, actions)}
      onClick={followCellLink}
    >
      <div className="lc-workbench-head">
        <div className="lc-workbench-title">{title}</div>
        {undo !== null && <button type="button" {...undo} />}
        <RunButton actions={actions} label={action.label} />
        {onGame && isEdited(state.cells[edited]!) && (
          <AttackButton
            id={edited}
            onGame={(game) => {
              show("result");
              onGame(game);
            }}
          />
        )}
        <ErrorBoundary>{tools}</ErrorBoundary>
      </div>
      {/* The code stays on the left, from where the divider measures. */}
      <div className="lc-panes" dir="ltr" data-side={side}>
        {tabs}
        <div {...pane("code")}>
          <ErrorBoundary resetKeys={[edited]}>
            <CodePane
              cell={edited}
              wanted={code.wanted}
              onCell={showCode}
              onLeave={() => root.current!.querySelector<HTMLElement>(".lc-run")!.focus()}
            />
          </ErrorBoundary>
          {isOfCourse(session) && <SavedWorkBar key={edited} cell={edited} />}
        </div>
        <Divider />
        {task !== undefined && (
          <div key={taskKey} {...pane("task")}>
            <ErrorBoundary>{task}</ErrorBoundary>
          </div>
        )}
        <div ref={resultPane} {...pane("result")}>
          <OnSelectContext value={revealHandler}>
            <ErrorBoundary resetKeys={[cell, action.stop === null]}>{result}</ErrorBoundary>
          </OnSelectContext>
        </div>
      </div>
    </div>
  );
}

/** Reset, the menu and the notices of the cell in the editor. */
function SavedWorkBar({ cell }: { readonly cell: string }) {
  const root = useRef<HTMLDivElement>(null);
  const tools = useCellTools(cell, root);
  return (
    <div ref={root} className="lc-pane-foot">
      <ErrorBoundary>
        <CellTools {...tools} recorded={null} actions={null} />
      </ErrorBoundary>
    </div>
  );
}

/** Fits a workbench into the part of the screen that an on-screen keyboard leaves. Returns a function that ends this. */
function fitAboveKeyboard(workbench: HTMLElement): () => void {
  const view = visualViewport;
  if (view === null) return () => {};
  const fit = () => {
    workbench.toggleAttribute("data-above-keyboard", isKeyboardOpen(view));
    workbench.style.top = isKeyboardOpen(view) ? `${view.offsetTop}px` : "";
    workbench.style.height = isKeyboardOpen(view) ? `${view.height}px` : "";
  };
  const ended = new AbortController();
  view.addEventListener("resize", fit, { signal: ended.signal });
  view.addEventListener("scroll", fit, { signal: ended.signal });
  return () => ended.abort();
}

/**
 * In a short window, the top line and the tabs move when the editor loses the focus, and a tap would miss its button. So they take
 * the focus only with the click. Returns a function that ends this.
 */
function delayFocusOfTaps(workbench: HTMLElement): () => void {
  const findButton = ({ target }: Event) =>
    matchMedia("(pointer: coarse)").matches && document.activeElement?.closest(".lc-editor")
      ? (target as Element).closest<HTMLElement>(
          ".lc-workbench-head button:not(.lc-undo), .lc-workbench-tabs button",
        )
      : null;
  const ended = new AbortController();
  const listening = { capture: true, signal: ended.signal };
  workbench.addEventListener("mousedown", (event) => findButton(event) && event.preventDefault(), listening);
  workbench.addEventListener("click", (event) => findButton(event)?.focus(), listening);
  return () => ended.abort();
}
