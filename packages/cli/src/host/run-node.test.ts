import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { builtFile } from "@lightcone/authoring/built";
import { afterAll, expect, test } from "vitest";
import { course } from "../folders.ts";

const cwd = mkdtempSync(join(tmpdir(), "my raft ü "));
afterAll(() => rmSync(cwd, { recursive: true }));

const command = [builtFile("lightcone"), "node"];
const line = (body: object) => `${JSON.stringify({ src: "c1", dest: "n0", body })}\n`;

/** Starts a cluster of one node, and kills it when it has answered the request. */
async function askAndKill(request: object, ...flags: string[]) {
  const env = { ...process.env, LIGHTCONE_DATA_DIR: "data" };
  const child = spawn(process.execPath, [...command, "raft.ts", ...flags], { cwd, env });
  const closed = once(child, "close");
  child.stdin.write(line({ type: "init", msg_id: 0, node_id: "n0", node_ids: ["n0"] }) + line(request));
  try {
    for await (const text of createInterface({ input: child.stdout })) {
      const { body } = JSON.parse(text);
      if (body.type !== "init_ok") return body;
    }
  } finally {
    child.kill("SIGKILL");
    await closed;
  }
}

test("the solution of the Raft lab survives SIGKILL, but only with a disk", async () => {
  const solution = readFileSync(join(course, "labs/raft/solution.ts"), "utf8");
  writeFileSync(join(cwd, "raft.ts"), `\ufeff${solution}console.log("not a message");`, "utf16le");
  const read = { type: "read", msg_id: 2, key: 0 };
  expect(await askAndKill({ type: "write", msg_id: 1, key: 0, value: 7 })).toMatchObject({
    type: "write_ok",
  });
  expect(await askAndKill(read)).toMatchObject({ value: 7 });
  expect(await askAndKill(read, "--no-disk")).toMatchObject({ code: 20 });
});

test.each([
  ["let = =", "bad.ts:1:7"],
  ["export const a = null;", "exports no protocol"],
  ["export const a = { onRequest() {} }, b = { ...a };", "--export a or --export b"],
])("the file `%s` is refused", (code, message) => {
  writeFileSync(join(cwd, "bad.ts"), code);
  expect(spawnSync(process.execPath, [...command, "bad.ts"], { cwd, encoding: "utf8" })).toMatchObject({
    status: 2,
    stdout: "",
    stderr: expect.stringContaining(message),
  });
});
