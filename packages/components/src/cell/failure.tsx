import { cellAnchor } from "../notebook/anchors.ts";
import { useNotebook } from "../notebook/context.ts";
import type { CellError } from "../result.ts";
import { useLoaded } from "../use-loaded.ts";
import { WithLinks } from "./with-links.tsx";

/** The error of a run: its place, the message, a hint, and links to the API reference. */
export function Failure({ error, cell }: { readonly error: CellError; readonly cell: string }) {
  // A recorded error has no links, because a page loads nothing before the reader acts.
  const isOwn = useNotebook().state.cells[cell]?.run.phase === "ended";
  const Links = useLoaded(isOwn, async () => (await import("../reference/error-links.tsx")).ErrorLinks);
  return (
    <div className={`lc-failure ${error.kind === "stopped" ? "lc-failure-stopped" : ""}`}>
      <p>
        <Place error={error} cell={cell} />
        <WithLinks text={error.message} />
      </p>
      {error.hint !== null && (
        <p className="lc-hint">
          <WithLinks text={error.hint} />
        </p>
      )}
      {typeof Links === "function" && <Links error={error} />}
    </div>
  );
}

function Place({ error, cell }: { readonly error: CellError; readonly cell: string }) {
  const line = error.line === null ? "" : `line ${error.line}`;
  if (error.cell !== cell)
    return (
      <b>
        In <a href={`#${cellAnchor(error.cell)}`}>cell “{error.cell}”</a>
        {line === "" ? "" : `, ${line}`}:{" "}
      </b>
    );
  return line === "" ? null : <b>{line.replace("l", "L")}: </b>;
}
