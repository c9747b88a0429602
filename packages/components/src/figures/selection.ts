/** Connects the time cursors of pictures with the page around them. */
import type { Execution } from "@lightcone/diagrams/executions";
import { createContext } from "react";

/** An event of the run with this fingerprint, by its number in the whole run. */
export type WantedEvent = { readonly fingerprint: string; readonly event: number };

/** Whenever the value is a new object, the pictures of its run select the event and come into sight. */
export const WantedEventContext = createContext<WantedEvent | null>(null);

/** Hears of each event that the reader selects in a picture, by its index in `execution.events`. */
export const OnSelectContext = createContext<((execution: Execution, event: number) => void) | null>(null);
