/** Runs the code of students, so that it reaches neither the computer nor other answers. `docs/grading.md` has the limits. */
import { availableParallelism } from "node:os";
import type { RunRequest } from "@lightcone/runtime";
import { z } from "zod";
import type { ExecuteOptions } from "../execute/execute.ts";
import { Stall } from "../execute/patience.ts";
import { withModules } from "../modules/with-modules.ts";
import { openBundles, type Bundle } from "./bundle.ts";
import { startJudgingProcess, type JudgingProcess } from "./judging-process.ts";

/** An answer may have written these texts, so they must not control or flood a terminal. */
const line = z.string().transform((text) => text.slice(0, 2000).replace(/\p{Cc}+/gu, " "));
const findings = z.array(z.object({ check: line, passes: z.boolean(), says: line.nullable() }));
const schema = z.union([
  z.object({ passes: z.boolean(), verdict: line, findings }),
  z.object({ error: line }),
]);

/** The judgment of a test without its evidence, or the reason why there is none. */
export type TestResult = z.infer<typeof schema>;

/**
 * Runs tests on all cores, and equal ones only once. The results are in the order of the requests.
 * @throws {LibraryError} if the library does not load.
 */
export async function runContained(
  requests: readonly RunRequest[],
  { library, modules, stallSeconds, cache, division }: ExecuteOptions,
): Promise<TestResult[]> {
  const bundleFor = openBundles(library);
  const run = async (asked: RunRequest, runner: Runner): Promise<TestResult> => {
    const request = withModules(asked, modules);
    const cached = cache?.get({ contained: request }) as TestResult | undefined;
    if (cached !== undefined) return cached;
    const result = await runner.run(await bundleFor(request), JSON.stringify(request));
    if (!("error" in result)) cache?.set({ contained: request }, result); // an error may depend on the machine
    return result;
  };

  const results = new Map<string, TestResult>();
  const waiting = [...new Map(requests.map((request) => [JSON.stringify(request), request]))];
  const work = async () => {
    const runner = openLane(stallSeconds);
    try {
      for (let next = waiting.shift(); next; next = waiting.shift())
        results.set(next[0], await run(next[1], runner));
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
function openLane(stallSeconds: number) {
  let current: JudgingProcess | null = null;
  function end() {
    current?.end();
    current = null;
  }
  async function run(bundle: Bundle, request: string): Promise<TestResult> {
    const isFirst = current === null;
    current ??= startJudgingProcess(bundle.program, stallSeconds);
    try {
      const result = schema.safeParse(JSON.parse((await current.run(bundle.realm, request)) ?? "null"));
      if (result.success) return result.data;
    } catch (error) {
      if (!(error instanceof Stall)) throw error;
      end();
      return { error: `The cell ran for ${stallSeconds} s without a simulated event and was stopped.` };
    }
    end();
    // An earlier answer may be the cause, so only a failure in a new process counts.
    return isFirst
      ? { error: "It ended without a result. It may have used too much memory or time." }
      : run(bundle, request);
  }
  return { run, end };
}
