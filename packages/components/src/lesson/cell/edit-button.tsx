import { cellMessages } from "@lightcone/base";
import type { ComponentProps } from "react";
import { redoEdit, undoEdit } from "../../editor/light/light-editor.ts";
import type { MenuItem } from "../../ui/menu.tsx";
import { useMedia } from "../../ui/use-media.ts";
import { useIsHydrated } from "../../ui/hydration.ts";
import type { CellActions } from "./cell-keys.ts";
import { useMessages } from "../../ui/page/language.tsx";

type Props = { readonly actions: Pick<CellActions, "edit" | "close"> };

/**
 * It stays while the editor is open, and is then Undo on a touch screen. If its element vanished as the editor takes the focus,
 * Orca would treat typed letters as commands.
 */
export function EditButton({ actions, isEditing }: Props & { readonly isEditing: boolean }) {
  const t = useMessages(cellMessages);
  const isHydrated = useIsHydrated();
  const undo = useUndoButton();
  if (undo !== null && isEditing) return <button type="button" {...undo} />;
  return (
    <button type="button" className="lc-button lc-edit" disabled={!isHydrated} onClick={actions.edit}>
      {t.node("edit")}
    </button>
  );
}

/** The props of Undo, because few on-screen keyboards have a key for it. Null without a touch screen. */
export function useUndoButton(): ComponentProps<"button"> | null {
  const t = useMessages(cellMessages);
  if (!useMedia("(pointer: coarse)")) return null;
  return {
    className: "lc-button lc-undo",
    ...t.label("undoLabel"), // a game beside the code has an Undo of its own
    children: t.node("undo"),
    onMouseDown: (event) => event.preventDefault(), // the editor keeps the focus, and so the keyboard stays open
    onClick: ({ currentTarget }) => undoEdit(findEditedPart(currentTarget)),
  };
}

/** Redo as an item of the More menu, because a phone's bar has no room for it. Empty without a touch screen or an open editor. */
export function useRedoItems(isEditing: boolean): readonly MenuItem[] {
  const t = useMessages(cellMessages);
  if (!useMedia("(pointer: coarse)") || !isEditing) return [];
  // A menu gives the focus back to its button before an item acts.
  return [{ ...t.item("redo"), onChoose: () => redoEdit(findEditedPart(document.activeElement!)) }];
}

/** Redo above the code of a workbench, whose More menu can be below the screen. */
export function RedoButton() {
  const t = useMessages(cellMessages);
  if (!useMedia("(pointer: coarse)")) return null;
  return (
    <button
      type="button"
      className="lc-button"
      onMouseDown={(event) => event.preventDefault()} // the editor keeps the focus
      onClick={({ currentTarget }) => redoEdit(findEditedPart(currentTarget))}
    >
      {t.node("redo")}
    </button>
  );
}

const findEditedPart = (button: Element) => button.closest(".lc-program, .lc-workbench")!;

/** The style sheet shows this button only while the code is beside its result. */
export function DoneButton({ actions: { close } }: Props) {
  const t = useMessages(cellMessages);
  return (
    close !== null && (
      <button type="button" className="lc-button lc-done" onClick={close}>
        {t.node("done")}
      </button>
    )
  );
}
