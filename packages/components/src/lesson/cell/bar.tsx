import { cellMessages } from "@lightcone/base";
import { useContext, useState, type ReactNode } from "react";
import { MenuButton, PendingMenu } from "../../ui/menu-button.tsx";
import { isLocked } from "../../session/accepted.ts";
import { AuthoringContext } from "../../ui/page/authoring.ts";
import { useCourseCode } from "../../ui/page/context.ts";
import { useIsHydrated } from "../../ui/hydration.ts";
import type { CellResult } from "../../session/result.ts";
import { isEdited, setAside } from "../../session/saved-work/cell-work.ts";
import type { PanelOf } from "../saved-work/panel.tsx";
import { SavedMark } from "../saved-work/saved-mark.tsx";
import { AttackButton } from "./attack-button.tsx";
import type { CellActions } from "./cell-keys.ts";
import type { CellMenuProps } from "./cell-menu.tsx";
import { DoneButton, EditButton } from "./edit-button.tsx";
import { RunButton } from "./run-button.tsx";
import { Status } from "./status.tsx";
import { useMessages } from "../../ui/page/language.tsx";
import { onDemand } from "../../session/loading/loader.ts";
import { isLoaded, useLoaded } from "../../ui/use-loaded.ts";

export type BarProps = {
  readonly id: string;
  readonly name: string;
  readonly recorded: CellResult | null;
  readonly versions: Pick<CellActions, "reset" | "compare">;
  /** Null in the workbench, which has its own Run button and status, and whose editor is always open. */
  readonly actions: CellActions | null;
  readonly onPanel: (panel: PanelOf) => void;
};

/** The buttons of a cell, its menu, and its state in words. */
export function Bar(props: BarProps) {
  const t = useMessages(cellMessages);
  const { id, recorded, versions, actions } = props;
  const { session, about, state } = useCourseCode(id);
  const [note, setNote] = useState<ReactNode>(null);
  const isAlive = useIsHydrated();
  const cell = state.cells[id]!;
  const edited = isEdited(cell);
  const aside = setAside(cell);
  // An author's edit is also set aside by a newer file, without any reset.
  const backToEdit = useContext(AuthoringContext) === null ? t.node("undoReset") : t.node("earlierEdit");
  const isStopped = cell.run.phase === "ended" && cell.run.kept !== undefined;
  return (
    <>
      <div className="lc-bar">
        {actions !== null && (
          <>
            <RunButton
              actions={actions}
              isLocked={isLocked(state, id)}
              label={t.node("run")}
              isQuiet={!isStopped && about.oldOutputMessage(state, id) === null}
            />
            {edited && cell.editing && <AttackButton id={id} onRepair={actions.onRepair} />}
            <EditButton actions={actions} isEditing={cell.editing} />
          </>
        )}
        <button
          type="button"
          className="lc-button lc-reset"
          disabled={!isAlive}
          hidden={!edited && aside.length === 0}
          onClick={() =>
            versions.reset === null ? session.savedWork.choose(id, aside[0]!) : versions.reset()
          }
        >
          {edited ? t.node("reset") : backToEdit}
        </button>
        <MoreButton {...props} onNote={setNote} />
        {actions === null ? <SavedMark id={id} /> : <Status id={id} recorded={recorded} />}
        {actions !== null && <DoneButton actions={actions} />}
      </div>
      {note}
    </>
  );
}

export function MoreButton(props: Omit<CellMenuProps, "menu">) {
  const t = useMessages(cellMessages);
  return (
    <MenuButton text={t.node("menu")} label={t("menuOf", { name: props.name })} onNear={menuCode.prefetch}>
      {(menu) => <LoadedMenu {...props} menu={menu} />}
    </MenuButton>
  );
}

const menuCode = onDemand(() => import("./cell-menu.tsx"));

function LoadedMenu(props: CellMenuProps) {
  const loaded = useLoaded(true, menuCode);
  if (isLoaded(loaded)) return <loaded.CellMenu {...props} />;
  return <PendingMenu id={props.menu.id} hasFailed={loaded === "failed"} />;
}
