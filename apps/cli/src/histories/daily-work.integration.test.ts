import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { jsonOf } from "@lightcone/histories/examine";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { courseIn } from "../../test/built.ts";
import { progressLine } from "./progress-line.ts";

const line = (process: number, type: string, f: string, value: string) =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}\n`;

const operation = (f: string, asked: string, answer = asked) =>
  line(0, "invoke", f, asked) + line(0, "ok", f, answer);

const valid = operation("write", '"é"') + operation("read", "nil", '"é"');
const invalid = operation("write", '"é"') + operation("read", "nil", '"è"');

const skewed =
  line(0, "invoke", "txn", "[[:r :x nil] [:append :y 1]]") +
  line(1, "invoke", "txn", "[[:r :y nil] [:append :x 1]]") +
  line(0, "ok", "txn", "[[:r :x []] [:append :y 1]]") +
  line(1, "ok", "txn", "[[:r :y []] [:append :x 1]]");

/** A folder with these files, and a function that runs the command in it. */
async function folderWith(files: Readonly<Record<string, string | Uint8Array>>) {
  const folder = await mkdtemp(join(tmpdir(), "lightcone-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  for (const [name, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), content);
  }
  const check = (...args: string[]) => courseIn(folder, ["check-history", ...args]);
  const json = async (...args: string[]) => JSON.parse((await check(...args, "--json")).printed.join("\n"));
  return { folder, check, json, text: (name: string) => readFile(join(folder, name), "utf8") };
}

test("a workload is judged by its consistency models and its availability", async () => {
  const seen = operation("txn", "[[:r :x nil]]", "[[:r :x [1]]]");
  const { json } = await folderWith({ "h.edn": skewed + seen + line(1, "invoke", "txn", "[[:r :x nil]]") });
  const status = async (...args: string[]) =>
    (await json("h.edn", "-w", "txn-list-append", "--consistency-models", ...args)).status;
  expect(await status("read-committed", "--availability", "0.75")).toBe(0);
  expect(await status("read-committed", "--availability", "total")).toBe(1);
  expect(await status("read-committed,serializable")).toBe(1);
  expect(await status("read-committed", "--availability", "75")).toBe(2);
});

test("the level decides the exit status, and the cycle goes into the picture and the page", async () => {
  const { check, json, text } = await folderWith({ "h.edn": skewed });
  expect((await check("h.edn", "--level", "snapshot-isolation")).status).toBe(0);
  expect(await json("h.edn", "--svg", "h.svg", "--html", "h.html")).toMatchObject({
    status: 1,
    reports: [
      { outcome: "invalid", model: "list-append", anomalies: [{ names: ["write skew", "G2-item"] }] },
    ],
  });
  expect(await text("h.svg")).toMatch(/^<svg.*T2/s);
  expect(await text("h.html")).toMatch(/write skew/i);
});

test("files may be compressed or in other encodings", async () => {
  const { json } = await folderWith({
    a: gzipSync(valid),
    b: Buffer.from(`\ufeff${valid}`, "utf16le"),
    c: Buffer.from(`\ufeff${valid}`, "utf16le").swap16(),
    d: Buffer.from(invalid, "latin1"),
    e: gzipSync(valid).subarray(0, 30),
  });
  const outcomes = ["valid", "valid", "valid", "invalid", "unreadable"].map((outcome) => ({ outcome }));
  expect((await json(".", "--summary")).reports).toMatchObject(outcomes);
});

test("a Jepsen run counts once, and its other files point to history.edn", { tags: "deep" }, async () => {
  const run = {
    "history.edn": valid,
    "history.txt": "?",
    "results.edn": "{}",
    "rate.png": "",
    "n1/db.log": "up",
  };
  const { folder, check, json } = await folderWith(
    Object.fromEntries(Object.entries(run).map(([name, content]) => [`store/1/${name}`, content])),
  );
  await symlink(join(folder, "store/1"), join(folder, "store/latest"), "junction");
  expect((await json("store/latest")).reports).toMatchObject([{ file: join("store/latest/history.edn") }]);
  const summary = await json("store", "--summary");
  expect([summary.status, summary.reports.length, summary.skipped.length]).toEqual([0, 1, 5]);
  expect((await check("store/1/history.txt")).printed[0]).toContain("The same folder contains history.edn");
});

test.each([
  [["--html", "./h.edn"], "it is a history to check"],
  [["--svg", "none/h.svg"], "its folder does not exist"],
  [["--html", "."], "it is a folder"],
  [["--html", "a", "--svg", "a"], "a file of its own"],
  [["--level", "high"], "There is no level"],
])("%j is refused before the check, in JSON of the usual shape", async (args, reason) => {
  const { json, text } = await folderWith({ "h.edn": valid });
  const usual = JSON.parse(jsonOf({ entries: [] }));
  expect(await json("h.edn", ...args)).toEqual({
    ...usual,
    status: 2,
    error: expect.stringContaining(reason),
  });
  expect(await text("h.edn")).toBe(valid);
});

test("a log gets few lines of progress, and a terminal one line that is erased", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const log: string[] = [];
  const terminal: string[] = [];
  const lines = [
    progressLine({ write: (text) => log.push(text) }),
    progressLine({ isTTY: true, write: (text) => terminal.push(text) }),
  ];
  for (const each of lines) each.set("Reading \u001b");
  vi.advanceTimersByTime(100_000);
  for (const each of lines) each.end();
  expect(log).toEqual([3, 6, 12, 24, 48, 96].map((seconds) => `[${seconds} s] Reading \\u001b\n`));
  expect(terminal.slice(-2)).toEqual(["\r[100 s] Reading \\u001b\u001b[K", "\r\u001b[K"]);
});

describe("as a process", () => {
  function start(cwd: string, ...args: string[]) {
    const bin = join(import.meta.dirname, "../../bin/lightcone.mjs");
    const child = spawn(process.execPath, [bin, "check-history", ...args], { cwd });
    onTestFinished(() => void child.kill());
    return { child, status: once(child, "close").then(([status]) => status as number) };
  }

  test(
    "reads the standard input, and keeps its status if nobody reads its output",
    { tags: "deep" },
    async () => {
      const { child, status } = start(tmpdir(), "-");
      child.stdout.destroy();
      child.stdin.end(gzipSync(valid));
      expect(await status).toBe(0);
    },
  );

  test("prints and writes the results so far after Ctrl+C", { tags: "posix" }, async () => {
    // No subset of these even amounts has an odd sum, but the search must try them all.
    const adds = Array.from({ length: 40 }, (_, i) => line(i + 1, "invoke", "add", `${2 ** (i + 1)}`));
    const hard = adds.join("") + operation("read", "nil", `${2 ** 40 + 1}`);
    const { folder, text } = await folderWith({ "a.edn": invalid, "b.edn": hard, "c.edn": valid });
    const { child, status } = start(folder, ".", "--summary", "--html", "so-far.html");
    let printed = "";
    child.stdout.setEncoding("utf8").on("data", (more) => (printed += more));
    await once(child.stdout, "data");
    child.kill("SIGINT");
    expect(await status).toBe(130);
    expect(printed).toMatch(/^✗ a\.edn.*stopped before [12] more file/s);
    expect(await text("so-far.html")).toContain("a.edn");
  });
});
