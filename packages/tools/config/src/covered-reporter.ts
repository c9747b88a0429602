import type { Reporter, TestModule } from "vitest/node";

/** Prints the sums of what the tests of a run have reported with `covered`. */
export default class CoveredReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const tests = modules.flatMap(({ children }) => [...children.allTests("passed")]);
    const counts = tests.flatMap((test) => test.meta().covered ?? []);
    const sum = (key: "seeds" | "states") =>
      counts.reduce((total, count) => total + count[key], 0).toLocaleString("en");
    if (counts.length > 0) console.log(`Covered ${sum("seeds")} seeds and ${sum("states")} states.`);
  }
}
