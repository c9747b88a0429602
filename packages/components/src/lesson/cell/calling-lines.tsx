import { verdictMessages } from "@lightcone/base";
import type { Finding } from "@lightcone/contract";
import { Fragment } from "react";
import { useMessages } from "../../ui/page/language.tsx";
import { LineLink } from "../../ui/page/line-link.tsx";
import { describeCalls } from "./marks.ts";

/** The lines that the editor marks after a failed check, as links. Screen readers get the marks in this way. */
export function CallingLines({
  finding: { lines = [] },
  cell,
}: {
  readonly finding: Finding;
  readonly cell: string;
}) {
  const t = useMessages(verdictMessages);
  if (lines.length === 0) return null;
  return (
    <p className="lc-clues" {...t.mark("callingLines")}>
      {t("callingLines")}
      {lines.map((calls, place) => (
        <Fragment key={place}>
          {place === 0 ? " " : ", "}
          <LineLink cell={cell} line={calls.line}>
            {t.node("lineNumber", { number: calls.line })}
          </LineLink>{" "}
          ({describeCalls(calls)})
        </Fragment>
      ))}
      .
    </p>
  );
}
