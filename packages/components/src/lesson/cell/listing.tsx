import { memo } from "react";
import { tokenizeLines } from "@lightcone/cells/patterns";
import { Lines } from "./code-lines.tsx";
import { copyWithImports } from "./copy-with-imports.ts";

/** How many lines at the top of a cell are hidden until the reader asks for them in the editor. */
export type FoldedImports = { readonly lines: number };

export type ListingProps = {
  readonly source: string;
  readonly imports: FoldedImports | undefined;
  /** Code in a closed fold is only text: its colors would be a third of a lesson's elements. */
  readonly isPlain: boolean;
};

/** The author's code, whose imports the style sheet hides. Long lines wrap, so nobody has to scroll. */
export const Listing = memo(function Listing({ source, imports, isPlain }: ListingProps) {
  const texts = source.split("\n");
  const lines = isPlain ? null : tokenizeLines(source);
  const part = (start: number, end?: number) =>
    lines === null ? texts.slice(start, end).join("\n") : <Lines lines={lines.slice(start, end)} />;
  const folded = imports?.lines ?? 0;
  return (
    <div className="lc-listing" onCopy={(event) => copyWithImports(event, source)}>
      {imports !== undefined && (
        <pre className="lc-imports" tabIndex={-1}>
          {/* With the last line break, both parts together are the code of the cell. */}
          <code>
            {part(0, folded)}
            {"\n"}
          </code>
        </pre>
      )}
      <pre tabIndex={-1}>
        <code>{part(folded)}</code>
      </pre>
    </div>
  );
});
