import type { ReactNode } from "react";
import { cellAnchor } from "./anchors.ts";
import { showLine } from "./show-line.ts";

type LineLinkProps = {
  readonly cell: string;
  readonly line: number | null;
  readonly column?: number | null | undefined;
  readonly children: ReactNode;
};

/** A link to a line of a cell. Without scripts, it leads to the cell. */
export const LineLink = ({ cell, line, column, children }: LineLinkProps) => (
  <a
    href={`#${cellAnchor(cell)}`}
    onClick={(event) => {
      if (line === null) return;
      event.preventDefault();
      showLine(cell, line, column ?? 1);
    }}
  >
    {children}
  </a>
);
