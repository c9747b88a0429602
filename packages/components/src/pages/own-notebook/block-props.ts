import type { ReactNode } from "react";
import type { MenuItem } from "../../ui/menu.tsx";

export type BlockProps<Block> = {
  /** The key of the block's entry. */
  readonly entry: number;
  readonly block: Block;
  /** The menu of the block, with these items before those that every block has. */
  readonly menu: (items: readonly MenuItem[]) => ReactNode;
  /** Moves the focus into a block after the next render. */
  readonly focus: (entry: number) => void;
};
