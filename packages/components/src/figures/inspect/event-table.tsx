import { cutSentence, table, type Execution } from "@lightcone/diagrams/executions";
import { memo } from "react";
import { PagedTable } from "../paged-table.tsx";

/** The events of a picture as a table. Sentences above it describe the partitions. */
export const EventTable = memo(function EventTable({ execution }: { readonly execution: Execution }) {
  const { columns } = table(execution, { count: 0 });
  return (
    <>
      {execution.cuts.length > 0 && (
        <ul className="lc-cut-list" aria-label="Partitions">
          {execution.cuts.map((_, cut) => (
            <li key={cut}>{cutSentence(execution, cut)}</li>
          ))}
        </ul>
      )}
      <PagedTable
        label="Events"
        columns={columns}
        count={execution.events.length}
        rowsFrom={(from, count) =>
          table(execution, { from, count }).rows.map(({ event, cells }) => ({ key: event, cells }))
        }
        isLive
      />
    </>
  );
});
