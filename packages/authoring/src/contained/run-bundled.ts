/** Gives requests to contained processes. It needs no compiler, so the autograder for Gradescope uses it too. */
import type { Finding } from "@lightcone/contract";
import { readJudgment } from "@lightcone/contract/read";
import { availableParallelism } from "node:os";
import { z } from "zod";
import type { ResultCache } from "../cache/result-cache.ts";
import type { ExecuteOptions } from "../execute/execute.ts";
import { Stall } from "../execute/patience.ts";
import type { FullRequest } from "../execute/with-modules.ts";
import type { Bundle } from "./realm-script.ts";
import {
  outOfTime,
  Overtime,
  startJudgingProcess,
  type JudgingProcess,
  type ProcessLimits,
} from "./judging-process.ts";
import {
  type GradedFinding,
  type GradedJudgment,
  pickGradedFinding,
  pickGradedJudgment,
} from "./graded-fields.ts";

/** An answer may have written these texts, so they must not control or flood a terminal. */
const toLine = (text: string) => text.slice(0, 2000).replace(/\p{Cc}+/gu, " ");
const line = z.string().transform(toLine);
/** The test has asked for the offset of its seeds, so private seeds change it. */
const isSeeded = z.literal(true).optional();
const withoutJudgment = z.object({
  error: line,
  code: line.optional(),
  isSeeded,
  isAtLimit: z.literal(true).optional(),
});
/** What the realm adds to a judgment. */
const additions = z.object({
  findings: z.array(z.object({ evidence: z.string().optional() })),
  /** A missing name whose error the answer has caught, with the code of its line. */
  caught: z.object({ text: line, code: line.optional() }).optional(),
  isSeeded,
});

type Additions = z.infer<typeof additions>;
type Check = GradedFinding & Additions["findings"][number];
type Judged = GradedJudgment & Omit<Additions, "findings"> & { readonly findings: readonly Check[] };

/** With `withEvidence`, each failed check also has its whole `Finding` as JSON, a passed one its phrases, and an error its line's `code`. */
export type TestRequest = FullRequest & { readonly withEvidence?: true };

/** The judgment of a test, or the reason why there is none. With `isAtLimit`, that is a limit of events, loop rounds, time or memory. */
export type TestResult = (Judged | z.infer<typeof withoutJudgment>) & {
  readonly isAtLimit?: true | undefined;
};

export type Options = Pick<ExecuteOptions, "stallSeconds" | "division"> & {
  readonly cache?: Pick<ResultCache, "get" | "set"> | undefined;
  readonly limits?: ProcessLimits;
  /** Is called after each test. */
  readonly onResult?: (() => void) | undefined;
};

/**
 * Runs tests on all cores, and equal ones only once. The results are in the order of the requests.
 * @throws {LibraryError} if the library does not load.
 */
export async function runBundled(
  requests: readonly TestRequest[],
  bundleFor: (request: TestRequest) => Bundle | Promise<Bundle>,
  { stallSeconds, cache, division, limits = {}, onResult }: Options,
): Promise<TestResult[]> {
  const run = async (request: TestRequest, runner: Runner): Promise<TestResult> => {
    const cached = cache?.get({ contained: request }) as TestResult | undefined;
    if (cached !== undefined) return cached;
    const result = await runner.run(await bundleFor(request), request);
    if (!("error" in result)) cache?.set({ contained: request }, result); // an error may depend on the machine
    return result;
  };

  const results = new Map<string, TestResult>();
  const waiting = [...new Map(requests.map((request) => [JSON.stringify(request), request]))];
  const work = async () => {
    const runner = openLane(stallSeconds, limits);
    try {
      for (let next = waiting.shift(); next; next = waiting.shift()) {
        results.set(next[0], await run(next[1], runner));
        onResult?.();
      }
    } finally {
      waiting.length = 0; // after an error, the other runners end too
      runner.end();
    }
  };
  await Promise.all(Array.from({ length: division?.sideBySide ?? availableParallelism() }, work));
  return requests.map((request) => results.get(JSON.stringify(request))!);
}

type Runner = ReturnType<typeof openLane>;

/** Runs answers one after another, and replaces its process when an answer has broken it. */
function openLane(stallSeconds: number, limits: ProcessLimits) {
  let current: JudgingProcess | null = null;
  function end() {
    current?.end();
    current = null;
  }
  async function run(bundle: Bundle, request: TestRequest, isRepeat = false): Promise<TestResult> {
    if (limits.deadline?.aborted) return atLimit(outOfTime);
    current ??= startJudgingProcess(bundle.program, stallSeconds, limits);
    const kind = request.chain.some(({ isNodeMemory }) => isNodeMemory) ? "search" : "test";
    try {
      const printed = await current.run(bundle.realm, JSON.stringify(request), kind);
      const result = readTestResult(JSON.parse(printed ?? "null"));
      if (result !== null) return result;
    } catch (error) {
      end();
      if (error instanceof Overtime) return atLimit(error.message);
      if (!(error instanceof Stall)) throw error;
      const stalled = `The code ran for ${stallSeconds} s without a simulated event and was stopped.`;
      return atLimit(typeof error.cause === "string" ? `${stalled} ${error.cause}` : stalled);
    }
    end();
    // An earlier answer or another program may be the cause, so only a second failure counts, in a new process.
    return isRepeat
      ? atLimit("The code ended without a result. It may have used too much memory.")
      : run(bundle, request, true);
  }
  return { run, end };
}

/** Null if the process has printed neither a judgment nor an error. */
function readTestResult(printed: unknown): TestResult | null {
  const judgment = readJudgment(printed);
  const added = additions.safeParse(printed).data;
  if (judgment === null || added === undefined) return withoutJudgment.safeParse(printed).data ?? null;
  const findings = judgment.findings.map((finding, place) => ({
    ...toCheck(finding),
    ...added.findings[place],
  }));
  return { ...pickGradedJudgment(judgment), verdict: toLine(judgment.verdict), ...added, findings };
}

const toCheck = (finding: Finding): Check => ({
  ...pickGradedFinding(finding),
  check: toLine(finding.check),
  says: finding.says && toLine(finding.says),
});

const atLimit = (error: string): TestResult => ({ error, isAtLimit: true });
