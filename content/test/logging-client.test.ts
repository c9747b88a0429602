import { readFileSync } from "node:fs";
import { join } from "node:path";
import { examine } from "@lightcone/checkers/examine";
import { describe, expect, test } from "vitest";

const lesson = join(import.meta.dirname, "../lessons/10-capstone/04-test-your-own-system/lesson.mdx");
const wrapper = /^```js title="logging-client.mjs"\r?\n([\s\S]*?)^```/m.exec(
  readFileSync(lesson, "utf8"),
)![1]!;

type Call = (f: "read" | "write", value?: number) => Promise<void>;
type Step = readonly [f: "read" | "write", valueOrResult: number | null, error?: Error];

const timeout = new Error("timeout");
const refused = new Error("fetch failed", { cause: { code: "ECONNREFUSED" } });

/** Runs the lesson's wrapper with a file in memory and a service that answers as the steps say. */
async function outcomeOf(steps: readonly Step[]) {
  let text = "";
  const source = wrapper.replace(/^import .*$/m, "").replace("export ", "");
  const load = new Function("openSync", "writeSync", `${source}\nreturn loggingClient;`);
  const loggingClient = load(
    () => 3,
    (_: number, line: string) => (text += line),
  ) as (send: () => Promise<unknown>) => Call;
  const answers = [...steps];
  const call = loggingClient(() => {
    const [, result, error] = answers.shift()!;
    return error ? Promise.reject(error) : Promise.resolve(result);
  });
  for (const [f, value] of steps) await (f === "write" ? call(f, value!) : call(f));
  const report = examine(text, { file: "history.jsonl" });
  return report.kind === "checked" ? report.outcome : report;
}

describe("the logging client of the lesson on testing", () => {
  test("lets a write take effect after its timeout", async () => {
    const steps: Step[] = [
      ["write", 1],
      ["write", 2, timeout],
      ["read", 1],
      ["read", 2],
    ];
    expect(await outcomeOf(steps)).toBe("valid");
  });

  test("reveals a read of a write that was never sent", async () => {
    expect(
      await outcomeOf([
        ["write", 1],
        ["write", 2, refused],
        ["read", 2],
      ]),
    ).toBe("invalid");
  });

  test("reveals a stale read", async () => {
    expect(
      await outcomeOf([
        ["write", 1],
        ["write", 2],
        ["read", 1],
      ]),
    ).toBe("invalid");
  });

  test("reveals a service that has lost its value", async () => {
    expect(
      await outcomeOf([
        ["write", 1],
        ["read", null],
      ]),
    ).toBe("invalid");
  });

  test("is untested if the service is down", async () => {
    expect(
      await outcomeOf([
        ["write", 1, refused],
        ["read", null, refused],
      ]),
    ).toBe("empty");
  });
});
