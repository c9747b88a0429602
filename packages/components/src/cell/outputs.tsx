import { useContext, useMemo, type ReactNode } from "react";
import { AskPictureContext, AskRunContext, PictureIndexContext, type AskRun } from "../diagram/context.ts";
import { ShownView } from "../diagram/shown/shown-view.tsx";
import { SpaceTime } from "../diagram/space-time.tsx";
import type { Output, Shown } from "../result.ts";
import { words } from "../words.ts";

/** The outputs of a cell, in order. */
export function Outputs({ outputs }: { readonly outputs: readonly Output[] }) {
  let pictures = 0;
  return grouped(outputs).map((group, place) => {
    if (Array.isArray(group)) return <Console key={place} lines={group} />;
    return <Single key={place} output={group} number={group.kind === "shown" ? pictures++ : 0} />;
  });
}

type Other = Exclude<Output, ConsoleLine>;

function grouped(outputs: readonly Output[]): (Other | ConsoleLine[])[] {
  const groups: (Other | ConsoleLine[])[] = [];
  for (const output of outputs) {
    const last = groups.at(-1);
    if (output.kind !== "console") groups.push(output);
    else if (Array.isArray(last)) last.push(output);
    else groups.push([output]);
  }
  return groups;
}

type SingleProps = {
  readonly output: Other;
  /** The index among the cell's pictures, starting at 0. */
  readonly number: number;
};

function Single({ output, number }: SingleProps) {
  switch (output.kind) {
    case "omitted":
      return <p className="lc-omitted">{omittedText(output.lines)}</p>;
    case "value":
      return <Value text={output.text} />;
    case "shown":
      return <Picture shown={output.shown} caption={output.caption} number={number} />;
  }
}

const omittedText = (lines: number) =>
  `${lines.toLocaleString("en-US")} more ${lines === 1 ? "line was" : "lines were"} left out.`;

type PictureProps = Pick<SingleProps, "number"> & { readonly shown: Shown; readonly caption: string | null };

/** The code that draws a picture also checks its data. */
function Picture({ shown, caption, number }: PictureProps) {
  const captioned = caption === null ? {} : { caption };
  const { type, data } = shown;
  if (typeof data !== "object" || data === null) return <p className="lc-omitted">{words.cannotDraw}</p>;
  if (type === "execution")
    return (
      <PictureWithRun number={number}>
        <SpaceTime execution={data} {...captioned} />
      </PictureWithRun>
    );
  if (
    type === "exploration" ||
    type === "history" ||
    type === "transactions" ||
    type === "report" ||
    type === "sweep" ||
    type === "table" ||
    type === "figure" ||
    type === "chart"
  )
    return (
      <PictureWithRun number={number}>
        <ShownView kind={type} data={data} {...captioned} />
      </PictureWithRun>
    );
  return <p className="lc-omitted">{words.cannotDraw}</p>;
}

/** Lets a picture ask its run questions, if the cell can run. */
function PictureWithRun({ number, children }: { readonly number: number; readonly children: ReactNode }) {
  const ask = useContext(AskPictureContext);
  const run = useMemo<AskRun | null>(() => ask && ((question) => ask(number, question)), [ask, number]);
  return (
    <PictureIndexContext value={number}>
      <AskRunContext value={run}>{children}</AskRunContext>
    </PictureIndexContext>
  );
}

type ConsoleLine = Extract<Output, { kind: "console" }>;

/** Consecutive console lines as one block. */
function Console({ lines }: { readonly lines: readonly ConsoleLine[] }) {
  return (
    <Printed label="Console" text={lines.map(({ text }) => text).join("\n")}>
      {lines.map(({ level, text }, place) => (
        <span key={place} className={`lc-console-${level}`}>
          {(level === "warn" || level === "error") && <b>{level}: </b>}
          {text}
          {"\n"}
        </span>
      ))}
    </Printed>
  );
}

function Value({ text }: { readonly text: string }) {
  return (
    <Printed label="Value of the last expression" text={text}>
      {text}
    </Printed>
  );
}

type PrintedProps = { readonly label: string; readonly text: string; readonly children: ReactNode };

/** Printed text. Long text scrolls in its own box, also by keyboard. */
function Printed({ label, text, children }: PrintedProps) {
  const isLong = linesOnPhone(text) > mostLines;
  return (
    <pre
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
