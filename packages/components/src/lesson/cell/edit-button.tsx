import { useIsHydrated } from "../../ui/hydration.ts";
import type { CellActions } from "./cell-keys.ts";

type Props = { readonly actions: Pick<CellActions, "edit" | "close"> };

export function EditButton({ actions }: Props) {
  return (
    <button type="button" className="lc-button lc-edit" disabled={!useIsHydrated()} onClick={actions.edit}>
      Edit
    </button>
  );
}

/** The style sheet shows this button in place of Edit while the code is beside its result. */
export const DoneButton = ({ actions: { close } }: Props) =>
  close !== null && (
    <button type="button" className="lc-button lc-done" onClick={close}>
      Done
    </button>
  );
