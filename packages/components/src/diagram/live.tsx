/** Draws executions in the browser. Loaded when the reader first uses the page or a run shows something. */
import { readExecution, type Orientation } from "@lightcone/diagrams/executions";
import { useMemo } from "react";
import { words } from "../words.ts";
import { ErrorBoundary } from "./error-boundary.tsx";
import { EventTable } from "./event-table.tsx";
import { DebuggedRun } from "./debug/debugged-run.tsx";

export type LivePicturesProps = {
  /** The shown data. It comes from the sandbox or a file, so it is checked before it is drawn. */
  readonly data: unknown;
  readonly orientation: Orientation;
  readonly focused: number | null;
  readonly hovered: number | null;
  readonly clicked: number | null;
};

export function LivePictures({ data, ...rest }: LivePicturesProps) {
  const execution = useExecution(data);
  return execution === null ? (
    <p>{words.cannotDraw}</p>
  ) : (
    <ErrorBoundary data={data}>
      <DebuggedRun execution={execution} {...rest} />
    </ErrorBoundary>
  );
}

export function LiveTable({ data }: { readonly data: unknown }) {
  const execution = useExecution(data);
  return execution === null ? null : <EventTable execution={execution} isLive />;
}

/** Executions that were already read: the picture and the table both need them. */
const known = new WeakMap<object, ReturnType<typeof readExecution>>();

function useExecution(data: unknown) {
  return useMemo(() => {
    if (typeof data !== "object" || data === null) return null;
    const execution = known.get(data) ?? readExecution(data);
    known.set(data, execution);
    return execution;
  }, [data]);
}
