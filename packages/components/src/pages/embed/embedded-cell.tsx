"use client";
import { useMemo } from "react";
import { Cell, type CellProps } from "../../lesson/cell/cell.tsx";
import { useIsHydrated } from "../../ui/hydration.ts";

/**
 * A cell whose recorded pictures the browser draws. A course has hundreds of embed pages, and drawings in them would
 * double the size of its export.
 */
export function EmbeddedCell({ recorded, ...rest }: CellProps) {
  const withoutPictures = useMemo(
    () => recorded && { ...recorded, outputs: recorded.outputs.filter(({ kind }) => kind !== "shown") },
    [recorded],
  );
  return <Cell {...rest} recorded={useIsHydrated() ? recorded : withoutPictures} />;
}
