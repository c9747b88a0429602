import type { ExamineOptions, Report } from "@lightcone/diagrams/reports";
import { useEffect, useRef, useState } from "react";
import { runChecks, type RunningChecks } from "./run-checks.ts";

/** The options that a reader sets. */
export type Options = Omit<ExamineOptions, "file">;

/** A history on the page. `report` is null until something is known about it. */
export type Entry = {
  readonly name: string;
  readonly content: Blob;
  /** The reader's answers to the questions about this file. They override the options of the form. */
  readonly chosen: Options;
  readonly report: Report | null;
};

const isUnfinished = (report: Report) => report.kind === "checked" && report.isPartial;

/** The histories on the page, and the check that is running. */
export function useChecks() {
  const [entries, setEntries] = useState<readonly Entry[]>([]);
  const [status, setStatus] = useState<string | null>(null);
  const running = useRef<RunningChecks | null>(null);
  useEffect(() => () => running.current?.cancel(), []);

  /** Replaces the histories, and checks those that have no report. Without options, it checks nothing. */
  function check(next: readonly Entry[], options: Options | null): void {
    running.current?.cancel();
    setEntries(next);
    if (options === null) return setStatus(null);
    const places = next.flatMap(({ report }, place) =>
      report === null || (status !== null && isUnfinished(report)) ? [place] : [],
    );
    const requests = places.map((place) => {
      const { name, content, chosen } = next[place]!;
      return { content, options: { ...options, ...chosen, file: name } };
    });
    running.current = runChecks(requests, {
      onReport: (index, report) =>
        setEntries((all) =>
          all.map((entry, place) => (place === places[index] ? { ...entry, report } : entry)),
        ),
      onStatus: (index, text) =>
        setStatus(requests.length === 1 ? text : `File ${index + 1} of ${requests.length}: ${text}`),
      onEnd: () => setStatus(null),
    });
  }

  return { entries, status, check, stop: () => running.current?.stop() };
}
