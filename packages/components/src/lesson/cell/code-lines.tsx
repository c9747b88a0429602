import { Fragment, memo, type CSSProperties } from "react";
import { tokenizeLines, type Token } from "@lightcone/cells/patterns";
import { inlineText, type Mark } from "../../ui/editor.ts";
import { copyWithImports } from "./copy-with-imports.ts";

export type CodeLinesProps = {
  readonly source: string;
  readonly marks: readonly Mark[];
  /** The number of lines at the top that the style sheet hides. */
  readonly foldedLines?: number;
  /** Whether long code scrolls in its own box, as in the editor, so that the buttons below it stay near. */
  readonly mayScroll?: boolean;
};

const mostLines = 40;

/**
 * Code with the numbers of its lines. A line on which a run failed has the message at its end. Screen readers get the
 * message under the code instead.
 */
export const CodeLines = memo(function CodeLines(props: CodeLinesProps) {
  const { source, marks, foldedLines = 0, mayScroll = false } = props;
  const lines = tokenizeLines(source);
  const scrolls = mayScroll && lines.length - foldedLines > mostLines;
  return (
    <div className="lc-listing lc-numbered" onCopy={(event) => copyWithImports(event, source)}>
      <pre translate="no" tabIndex={scrolls ? 0 : -1} data-scrolls={scrolls}>
        <code>
          {foldedLines > 0 && (
            <span className="lc-imports">
              <Lines lines={lines.slice(0, foldedLines)} />
              {"\n"}
            </span>
          )}
          {/* A hidden line does not count itself. */}
          <span style={{ counterSet: `line ${foldedLines}` }}>
            <Lines lines={lines.slice(foldedLines)} firstLine={foldedLines + 1} marks={marks} />
          </span>
        </code>
      </pre>
    </div>
  );
});

type LinesProps = {
  readonly lines: readonly Token[][];
  readonly firstLine?: number;
  readonly marks?: readonly Mark[];
};

/** `--indent` has the spaces at the beginning of a line, for long lines that wrap. */
export function Lines({ lines, firstLine = 1, marks = [] }: LinesProps) {
  return lines.map((line, place) => {
    const own = marks.filter((mark) => mark.line === firstLine + place);
    const indent = /^ */.exec(line[0]?.text ?? "")![0].length;
    return (
      <Fragment key={place}>
        {place > 0 && "\n"}
        <span
          className={
            own.length === 0 ? "line" : own.every(({ isCall }) => isCall) ? "line lc-calls" : "line lc-marked"
          }
          style={indent > 0 ? ({ "--indent": indent } as CSSProperties) : undefined}
        >
          {line.map(({ kind, text }, at) =>
            kind === "plain" ? (
              text
            ) : (
              <span key={at} className={`lc-token-${kind}`}>
                {text}
              </span>
            ),
          )}
          {own.map((mark) => (
            <span key={mark.message} className="lc-line-message" aria-hidden="true">
              {inlineText(mark)}
            </span>
          ))}
        </span>
      </Fragment>
    );
  });
}
