import { readFileSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { requestOf } from "../../test/request.ts";

function readSweep(args: readonly string[], env: Record<string, string>) {
  for (const name of [
    "SLURM_ARRAY_TASK_ID",
    "JOB_COMPLETION_INDEX",
    "SLURM_CPUS_PER_TASK",
    ...Object.keys(env),
  ])
    vi.stubEnv(name, env[name]);
  const request = requestOf(["sweep", ...args]);
  vi.unstubAllEnvs();
  return request;
}

const auto = ["a.ts", "--part", "auto/100"];

test.each([
  [{ SLURM_ARRAY_TASK_ID: "1" }, 1],
  [{ SLURM_ARRAY_TASK_ID: "17", SLURM_ARRAY_TASK_COUNT: "2" }, 17], // an array that repeats two parts
  [{ JOB_COMPLETION_INDEX: "0" }, 1],
  [{ JOB_COMPLETION_INDEX: "99" }, 100],
])("a task with %j runs part %i", (env, number) => {
  expect(readSweep(auto, env)).toMatchObject({ part: { number, total: 100 } });
});

test("arguments count more than the environment", () => {
  const env = { SLURM_ARRAY_TASK_ID: "5", SLURM_CPUS_PER_TASK: "4" };
  expect(readSweep(["a.ts"], env)).toMatchObject({ part: null, workers: 4 });
  const args = ["a.ts", "--part", "3/9", "--workers", "1", "--count", "100_000_000"];
  expect(readSweep(args, env)).toMatchObject({ part: { number: 3, total: 9 }, workers: 1, count: 1e8 });
});

test.each([
  [auto, {}, "neither is set"],
  [auto, { SLURM_ARRAY_TASK_ID: "1", JOB_COMPLETION_INDEX: "1" }, "both are set"],
  [auto, { SLURM_ARRAY_TASK_ID: "0" }, "submit the job with --array=1-100"],
  [auto, { JOB_COMPLETION_INDEX: "100" }, '"completions: 100"'],
  [auto, { JOB_COMPLETION_INDEX: "x" }, 'JOB_COMPLETION_INDEX is "x"'],
  [["a.ts", "--part", "0/100"], {}, "numbered from 1 to 100"],
  [["a.ts", "--part", "/100"], {}, "write --part 3/100"],
  [["a.ts", "--part", "1/0"], {}, "from 1 to 1000000 parts"],
  [["a.ts", "--count", "1.000"], {}, "give a whole number"],
  [["a.ts", "b.ts"], {}, "one module"],
  [[], {}, "The module is missing"],
])("sweep %j with %j is refused", (args, env, reason) => {
  expect(readSweep(args, env).text.split("\n")[0]).toContain(reason);
});

test("the examples for batch systems start each part once", () => {
  const read = (name: string) => readFileSync(new URL(`../../batch/${name}`, import.meta.url), "utf8");
  const script = read("sweep.sbatch");
  const manifest = read("job.yaml");
  const [, first, last] = /--array=(\d+)-(\d+)/.exec(script)!;
  const inSlurm = ["pings.ts", .../sweep (--part \S+)/.exec(script)![1]!.split(" ")];
  const inPod = /args: \[sweep, (.*)\]/.exec(manifest)![1]!.replaceAll('"', "").split(", ");
  const lastIndex = String(Number(/completions: (\d+)/.exec(manifest)![1]) - 1);
  const ends = [1, 100].map((number) => ({ part: { number, total: 100 } }));
  expect([first, last].map((id) => readSweep(inSlurm, { SLURM_ARRAY_TASK_ID: id }))).toMatchObject(ends);
  expect(["0", lastIndex].map((id) => readSweep(inPod, { JOB_COMPLETION_INDEX: id }))).toMatchObject(ends);
});
