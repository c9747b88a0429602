import { cellMessages } from "@lightcone/base";
import type { ReactNode } from "react";
import { useIsHydrated } from "../hydration.ts";
import { useMessages } from "../page/language.tsx";
import { useStuck } from "./use-stuck.ts";

type StuckButtonProps = { readonly isOpen: boolean; readonly setOpen: (isOpen: boolean) => void };

/** Opens a `StuckPanel`, which its owner shows below the bar. */
export function StuckButton({ isOpen, setOpen }: StuckButtonProps) {
  const t = useMessages(cellMessages);
  return (
    <button
      type="button"
      className="lc-button lc-stuck-button"
      disabled={!useIsHydrated()}
      aria-expanded={isOpen}
      onClick={() => setOpen(!isOpen)}
    >
      {t.node("stuck")}
    </button>
  );
}

/** The button together with its panel, for a task without a bar. */
export function Stuck({ cell, children }: { readonly cell: string; readonly children: ReactNode }) {
  const [isOpen, setOpen] = useStuck(cell);
  return (
    <div className="lc-stuck-alone">
      <StuckButton isOpen={isOpen} setOpen={setOpen} />
      {isOpen && children}
    </div>
  );
}
