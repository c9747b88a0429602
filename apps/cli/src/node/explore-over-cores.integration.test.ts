import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { explore } from "@lightcone/checkers";
import { deep } from "@lightcone/config/covered";
import { expect, test } from "vitest";
import { builtFile } from "@lightcone/authoring/built";
import { compileModule } from "@lightcone/authoring/course";
import { broken, correct } from "../../test/fixtures/explorations.ts";
import { exploreOverCores as fromSources } from "./explore-over-cores.ts";

const { exploreOverCores } = await import(pathToFileURL(builtFile("node")).href);

const source = join(import.meta.dirname, "../../test/fixtures/explorations.ts");
const module = pathToFileURL(compileModule(source)).href;

test.each(deep([3], [1, 3]))(
  "%i threads count the same states as explore, and report their progress",
  async (workers) => {
    const heard: number[] = [];
    const onProgress = (generated) => void heard.push(generated);
    const result = await exploreOverCores({ module, name: "correct" }, { workers, onProgress });
    expect(result).toEqual({ ...explore(correct.system), bytes: result.bytes });
    expect(result.distinct).toBe(12 ** 4);
    expect(heard).toEqual(heard.toSorted((a, b) => a - b));
    expect(heard.at(-1)).toBe(result.generated);
  },
);

test(
  "threads that fill one table at the same time, and make it grow, count each state once",
  { tags: "deep" },
  async () => {
    const { distinct, generated, depth } = await exploreOverCores({ module, name: "large" }, { workers: 3 });
    expect([distinct, generated, depth]).toEqual([25 ** 4, 1 + 4 * 24 * 25 ** 3, 1 + 4 * 24]);
  },
);

const ways = [
  { language: "JavaScript", run: exploreOverCores, module },
  { language: "TypeScript", run: fromSources, module: pathToFileURL(source).href }, // its threads take seconds to start
];

test.each(deep(ways.slice(0, 1), ways))(
  "the counterexample is that of explore, for a module in $language",
  { tags: "deep" },
  async ({ run, module }) => {
    const result = await run({ module, name: "broken" }, { workers: 2 });
    expect(result.verdict.kind).toBe("illegal");
    expect(result).toEqual(explore(broken.system));
  },
);

test.each([
  ["missing", 2, 'must export "missing" as { protocol, options } or { system, options }.'],
  ["depthFirst", 2, "Only a breadth-first search can use several cores"],
  ["throwsInThreads", 2, "The property cannot be computed."],
  ["endsThreads", 2, "ended with the status 3."],
  ["correct", 0.5, "give a whole number from 1 to 256."],
])("%s with %d threads fails with a reason", { tags: "deep" }, async (name, workers, reason) => {
  await expect(exploreOverCores({ module, name }, { workers })).rejects.toThrow(reason);
});

test(
  "a module that explores itself while it loads is refused, because its threads would multiply",
  { tags: "deep" },
  async () => {
    const itself = new URL("explores-itself.mjs", module).href; // beside a compiled module, so that it finds the build
    writeFileSync(
      new URL(itself),
      `import { exploreOverCores } from "lightcone/node";
    export const still = { system: { initial: [0], next: () => [] } };
    await exploreOverCores({ module: import.meta.url, name: "still" }, { workers: 2 });`,
    );
    await expect(exploreOverCores({ module: itself, name: "still" }, { workers: 2 })).rejects.toThrow(
      "Move the call to another module.",
    );
  },
);
