import type { RunAddress } from "@lightcone/diagrams/executions";
import { type ReactNode, useContext } from "react";
import { type AskRun, AskRunContext, IsInnerRunContext, KeptFaultsContext } from "../context.ts";

type InnerRunProps = {
  /** Null for the run that the surrounding picture is about. */
  readonly of: RunAddress | null;
  /** The picture's `skipped`, if it is an excerpt. */
  readonly skipped?: number | undefined;
  readonly children: ReactNode;
};

/** Directs the questions of the pictures inside it to one of the runs behind a result. Their faults are not saved. */
export function InnerRun({ of, skipped, children }: InnerRunProps) {
  const outer = useContext(AskRunContext);
  const kept = useContext(KeptFaultsContext);
  const isInner = useContext(IsInnerRunContext) || of !== null;
  const ask: AskRun | null =
    outer &&
    ((question) =>
      outer({
        ...question,
        ...(skipped !== undefined && { skipped }),
        ...(of && { of: { ...of, ...question.of } }),
      }));
  return (
    <AskRunContext value={ask}>
      <IsInnerRunContext value={isInner}>
        <KeptFaultsContext value={isInner ? null : kept}>{children}</KeptFaultsContext>
      </IsInnerRunContext>
    </AskRunContext>
  );
}
