"use client";
/** Lets many marks of progress share one reading of the saved work. */
import { GoneEdits, useSavedWork, type Work } from "@lightcone/components/returning";
import { createContext, use, type ReactNode } from "react";

export const WorkContext = createContext<Work | null>(null);

export function WithWork({ children }: { readonly children: ReactNode }) {
  return <WorkContext value={useSavedWork()}>{children}</WorkContext>;
}

export const GoneWork = () => <GoneEdits work={use(WorkContext)} />;
