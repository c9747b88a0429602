import { readSite } from "@lightcone/base";
import { type Execution, type Handler, handlerOf } from "@lightcone/diagrams/executions";
import { type PropsWithChildren, useContext, useMemo } from "react";
import { showLine } from "../../ui/page/show-line.ts";
import { isLoaded, useLoaded } from "../../ui/use-loaded.ts";
import { ShownByContext } from "../context.ts";
import { findLastOwnAwait } from "./own-await.ts";

type Props = { readonly execution: Execution; readonly event: number };

/** Leads from an event to its code. If a service that the page does not show has handled it, it leads to the reader's code that ran last. */
export function HandlerLink({ execution, event }: Props) {
  const shownBy = useContext(ShownByContext);
  const code = useLoaded(shownBy !== null, () => import("../jump.ts"));
  const jump = useMemo(
    () => (shownBy && isLoaded(code) ? code.jumpAmong(shownBy.cells, shownBy.cell, showLine) : null),
    [shownBy, code],
  );
  const handler = handlerOf(execution, event);
  if (handler === null) return null;
  const go = jump?.(handler);
  if (go) return <HandlerButton handler={handler} onClick={go} />;
  if (handler[0] !== "await" || shownBy === null)
    return <p className="lc-handler">Handled by {nameOf(handler)}</p>;
  const own = jump && findLastOwnAwait(execution, event, jump);
  return own && <JumpButton onClick={own.go}>Show the code that {own.node} ran last</JumpButton>;
}

/** For an `await`, it names only the line: the page does not show the ids of its cells, and the button leads to the right one. */
export function HandlerButton({
  handler,
  onClick,
}: {
  readonly handler: Handler;
  readonly onClick: () => void;
}) {
  const site = handler[0] === "await" ? readSite(handler[1]!) : null;
  return (
    <JumpButton onClick={onClick}>
      Show {site === null ? <>{nameOf(handler)} in the code</> : nameOf(["await", `line ${site.line}`])}
    </JumpButton>
  );
}

const nameOf = (handler: Handler) =>
  handler[0] === "await" ? (
    <>
      the <code>await</code> in {handler[1]}
    </>
  ) : (
    <code>{handler.join(".")}</code>
  );

const JumpButton = ({ onClick, children }: PropsWithChildren<{ readonly onClick: () => void }>) => (
  <p className="lc-handler">
    <button type="button" className="lc-button" onClick={onClick}>
      {children}
    </button>
  </p>
);
