import type { Layout } from "@lightcone/diagrams/executions";
import { createContext, useContext } from "react";
import type { Moment } from "./moment.ts";
import type { Player } from "./use-player.ts";

/** The time cursor of a viewer, for the components inside it. */
export type Viewing = {
  readonly layout: Layout;
  readonly moment: Moment | null;
  readonly player: Player;
  /** Moves the cursor, also while the run plays. */
  readonly go: (to: Moment) => void;
  /** Pauses and selects an event, and optionally opens a message. */
  readonly goTo: (event: number, envelope?: number) => void;
};

export const ViewerContext = createContext<Viewing | null>(null);

export const useViewer = (): Viewing => useContext(ViewerContext)!;
