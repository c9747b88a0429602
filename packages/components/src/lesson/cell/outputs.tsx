import { isSketch } from "@lightcone/diagrams/drill";
import { useContext, useMemo, type ReactNode } from "react";
import {
  AskPictureContext,
  AskRunContext,
  OriginContext,
  OutputsContext,
  PictureIndexContext,
} from "../../figures/context.ts";
import { Frame } from "../../figures/frame.tsx";
import { ShownView } from "../../figures/shown/shown-view.tsx";
import { Scene } from "../../figures/player/scene.tsx";
import { SketchView } from "../../figures/sketch.tsx";
import { countOfFailures, readJudgment } from "../../session/judgment.ts";
import type { AskRun } from "../../session/play/player.ts";
import type { Output, Shown } from "../../session/result.ts";
import { useLoaded } from "../../ui/use-loaded.ts";
import { words } from "../../ui/words.ts";
import { Console, omittedText, Printed, RunPrints } from "../../figures/prints/console.tsx";
import {
  fingerprintOf,
  linesOf,
  type PrintedLine,
  PrintedLinesContext,
} from "../../figures/prints/event-links.tsx";

/** The outputs of a cell, in order. */
export function Outputs({ outputs }: { readonly outputs: readonly Output[] }) {
  const groups = useMemo(() => grouped(outputs), [outputs]);
  const lines = useMemo(
    () => groups.flatMap((group) => (Array.isArray(group) ? group : ownLines(group))),
    [groups],
  );
  let pictures = 0;
  return (
    <PrintedLinesContext value={lines}>
      <OutputsContext value={outputs}>
        {groups.map((group, place) => {
          if (Array.isArray(group)) return <Console key={place} lines={group} />;
          return <Single key={place} output={group} number={group.kind === "shown" ? pictures++ : 0} />;
        })}
      </OutputsContext>
    </PrintedLinesContext>
  );
}

type Other = Exclude<Output, { kind: "console" }>;

const ownLines = (output: Other) =>
  output.kind === "shown" ? linesOf(output.prints, output.shown.data) : [];

function grouped(outputs: readonly Output[]): (Other | PrintedLine[])[] {
  const pictures = outputs.filter((output) => output.kind === "shown");
  const groups: (Other | PrintedLine[])[] = [];
  const repeated = repeatedLines(outputs);
  for (const output of outputs) {
    if (repeated.has(output)) continue;
    if (output.kind !== "console") {
      groups.push(output);
      continue;
    }
    const { level, text, at } = output;
    const line = {
      level,
      text,
      ...at,
      fingerprint: at && fingerprintOf(pictures.find(({ run }) => run === at.run)?.shown.data),
    };
    const last = groups.at(-1);
    if (Array.isArray(last)) last.push(line);
    else groups.push([line]);
  }
  return groups;
}

/** The lines of a sweep's last run, if the picture of its exception has them too, with links to their events. */
function repeatedLines(outputs: readonly Output[]): ReadonlySet<Output> {
  const place = outputs.findIndex((output) => output.kind === "shown" && output.isOfError);
  const picture = outputs[place];
  const lines = picture?.kind === "shown" ? (picture.prints?.lines ?? []) : [];
  const before = outputs.slice(Math.max(0, place - lines.length), Math.max(0, place));
  const isRepeated = (output: Output, i: number) =>
    output.kind === "console" && output.text === lines[i]!.text && output.at?.event === lines[i]!.event;
  return new Set(before.every(isRepeated) ? before : []);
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
      return (
        <OriginContext value={output.isOfError ? "error" : "cell"}>
          {output.prints && (
            <RunPrints title="Printed in this run" lines={ownLines(output)} omitted={output.prints.omitted} />
          )}
          <Picture shown={output.shown} caption={output.caption} number={number} />
        </OriginContext>
      );
  }
}

type PictureProps = Pick<SingleProps, "number"> & { readonly shown: Shown; readonly caption: string | null };

/** The code that draws a picture also checks its data. */
function Picture({ shown, caption, number }: PictureProps) {
  const captioned = caption === null ? {} : { caption };
  const { type, data } = shown;
  if (typeof data !== "object" || data === null) return <p className="lc-omitted">{words.cannotDraw}</p>;
  if (type === "sketch" && isSketch(data))
    return (
      <Frame caption={caption}>
        <SketchView sketch={data} />
      </Frame>
    );
  if (type === "judgment")
    return (
      <PictureWithRun number={number}>
        <JudgmentOutput data={data} caption={caption} />
      </PictureWithRun>
    );
  if (type === "execution" || type === "runs")
    return (
      <PictureWithRun number={number}>
        <Scene execution={data} {...captioned} />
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
    type === "editors" ||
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

/** The checklist is loaded on demand. Until then, and without scripts, a sentence gives the result. */
function JudgmentOutput({ data, caption }: { readonly data: object; readonly caption: string | null }) {
  const judgment = useMemo(() => readJudgment(data), [data]);
  const loaded = useLoaded(true, () => import("./checklist.tsx"));
  if (judgment === null) return <p className="lc-omitted">{words.cannotDraw}</p>;
  return (
    <Frame caption={caption}>
      <div className="lc-inset">
        {loaded === null || loaded === "failed" ? (
          <p className="lc-verdict-line">
            {countOfFailures(judgment)} {loaded === "failed" && words.notLoaded}
          </p>
        ) : (
          <loaded.ShownJudgment judgment={judgment} result={data} />
        )}
      </div>
    </Frame>
  );
}

function Value({ text }: { readonly text: string }) {
  return (
    <Printed label="Value of the last expression" text={text}>
      {text}
    </Printed>
  );
}
