import { cellMessages } from "@lightcone/base";
import { useIsHydrated } from "../../ui/hydration.ts";
import type { CellActions } from "./cell-keys.ts";
import { useMessages } from "../../ui/page/language.tsx";

type Props = { readonly actions: Pick<CellActions, "edit" | "close"> };

/** It stays while the editor is open. If it vanished as the editor takes the focus, Orca would treat typed letters as commands. */
export function EditButton({ actions }: Props) {
  const t = useMessages(cellMessages);
  return (
    <button type="button" className="lc-button lc-edit" disabled={!useIsHydrated()} onClick={actions.edit}>
      {t.node("edit")}
    </button>
  );
}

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
