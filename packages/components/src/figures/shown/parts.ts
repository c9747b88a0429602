import { createContext, type ReactNode } from "react";
import type { RunRequest } from "../debug/requested-run.tsx";

/** What a view puts into the places of its frame. `run` is a run that the reader has opened, which follows the frame. */
export type Parts = { readonly [Part in "verdict" | "picture" | "actions" | "details" | "run"]?: ReactNode };

/** Lets any part of a figure open one of the runs behind it. */
export const OpenRunContext = createContext<{
  readonly request: RunRequest | undefined;
  readonly open: (request: RunRequest | undefined) => void;
} | null>(null);
