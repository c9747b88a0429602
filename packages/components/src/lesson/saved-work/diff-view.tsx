import type { DiffLine } from "../../session/saved-work/merge.ts";
import { panelWords } from "./panel-words.ts";

/** Shows a difference line by line. Signs, colors and HTML elements mark added and removed lines. */
export function DiffView({ lines, label }: { readonly lines: readonly DiffLine[]; readonly label: string }) {
  return (
    <pre translate="no" className="lc-diff" tabIndex={0} role="group" aria-label={label}>
      {lines.map(({ sign, text }, place) => {
        const line = `${sign} ${text}\n`;
        if (sign === " ") return <span key={place}>{line}</span>;
        return sign === "+" ? <ins key={place}>{line}</ins> : <del key={place}>{line}</del>;
      })}
    </pre>
  );
}

/** The size of a difference in words. */
export function summary(lines: readonly DiffLine[]): string {
  const number = (sign: DiffLine["sign"]) => lines.filter((line) => line.sign === sign).length;
  const added = number("+");
  const removed = number("-");
  return added + removed === 0 ? panelWords.noDifference : panelWords.difference(added, removed);
}
