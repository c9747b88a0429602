import { plural } from "@lightcone/base";
import { type KeyboardEvent, type ReactNode, useContext, useLayoutEffect, useRef, useState } from "react";
import { type PrintedLine, SelectEventContext } from "./event-links.tsx";

type ConsoleProps = {
  readonly lines: readonly PrintedLine[];
  readonly label?: string;
  readonly startsAtEnd?: boolean;
};

/** Console lines as one block. A line of a drawn run selects its event. The block is one tab stop, with arrow keys. */
export function Console({ lines, label = "Console", startsAtEnd = false }: ConsoleProps) {
  const select = useContext(SelectEventContext);
  const [chosen, choose] = useState(-1);
  const isLink = (line?: PrintedLine) => line?.fingerprint !== undefined && line.event !== undefined;
  const tabStop = isLink(lines[chosen])
    ? chosen
    : startsAtEnd
      ? lines.findLastIndex(isLink)
      : lines.findIndex(isLink);
  const hasSeeds = new Set(lines.flatMap(({ seed }) => seed ?? [])).size > 1;
  return (
    <Printed label={label} text={lines.map(({ text }) => text).join("\n")} startsAtEnd={startsAtEnd}>
      {lines.map(({ level, text, seed, node, timeMs, event, fingerprint }, place) => {
        const className = `lc-console-${level}`;
        const words = (
          <>
            {(level === "warn" || level === "error") && <b>{level}: </b>}
            {text}
            {"\n"}
          </>
        );
        if (event === undefined)
          return (
            <span key={place} className={className}>
              {words}
            </span>
          );
        const row = (
          <>
            <span className="lc-print-place">
              {(hasSeeds || fingerprint === undefined) && seed !== undefined && `seed ${seed} `}
              <span>{timeMs?.toFixed(1)} ms</span> <b>{node}</b>{" "}
            </span>
            <span className={className}>{words}</span>
          </>
        );
        if (fingerprint === undefined)
          return (
            <span key={place} className="lc-print">
              {row}
            </span>
          );
        return (
          <button
            key={place}
            type="button"
            className="lc-print"
            title="Select this event"
            tabIndex={place === tabStop ? 0 : -1}
            onFocus={() => choose(place)}
            onKeyDown={moveFocus}
            onClick={() => select({ fingerprint, event })}
          >
            {row}
          </button>
        );
      })}
    </Printed>
  );
}

function moveFocus(event: KeyboardEvent<HTMLButtonElement>): void {
  const rows = [...event.currentTarget.parentElement!.querySelectorAll("button")];
  const at = rows.indexOf(event.currentTarget);
  const next = { ArrowUp: at - 1, ArrowDown: at + 1, Home: 0, End: rows.length - 1 }[event.key];
  if (next === undefined) return;
  event.preventDefault();
  rows[next]?.focus();
}

type RunPrintsProps = {
  readonly title: string;
  readonly lines: readonly PrintedLine[];
  readonly omitted: number;
};

/** The prints of one run. The last ones are closest to its failure, so the box starts there. */
export const RunPrints = ({ title, lines, omitted }: RunPrintsProps) => (
  <div className="lc-run-prints">
    <p>
      <b>{title}.</b> {omitted > 0 && omittedText(omitted)}
    </p>
    <Console lines={lines} label={title} startsAtEnd />
  </div>
);

export const omittedText = (lines: number) =>
  `${lines.toLocaleString("en-US")} more ${plural(lines, "line was", "lines were")} left out.`;

type PrintedProps = {
  readonly label: string;
  readonly text: string;
  readonly startsAtEnd?: boolean;
  readonly children: ReactNode;
};

/** Printed text. Long text scrolls in its own box, also by keyboard. */
export function Printed({ label, text, startsAtEnd = false, children }: PrintedProps) {
  const isLong = linesOnPhone(text) > mostLines;
  const box = useRef<HTMLPreElement>(null);
  useLayoutEffect(() => {
    if (startsAtEnd) box.current!.scrollTop = box.current!.scrollHeight;
  }, [startsAtEnd, text]);
  return (
    <pre
      translate="no"
      ref={box}
      className={isLong ? "lc-printed lc-printed-long" : "lc-printed"}
      tabIndex={isLong ? 0 : undefined}
      role="group"
      aria-label={label}
    >
      {children}
    </pre>
  );
}

const mostLines = 18;
const phoneColumns = 36;

const linesOnPhone = (text: string) =>
  text.split("\n").reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / phoneColumns)), 0);
