import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { builtFile } from "@lightcone/authoring/built";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { course } from "../folders.ts";

const cwd = mkdtempSync(join(tmpdir(), "my raft ü "));
afterAll(() => rmSync(cwd, { recursive: true }));

const command = [builtFile("lightcone"), "node"];
const ids = ["n0", "n1", "n2"];
let requests = 0;

/** Starts three nodes, repeats a request until they answer it, and kills them all. */
async function askAndKill(request: object, ...flags: string[]) {
  const env = { ...process.env, LIGHTCONE_DATA_DIR: "data" };
  const nodes = ids.map(() => spawn(process.execPath, [...command, "raft.ts", ...flags], { cwd, env }));
  const closed = nodes.map((node) => once(node, "close"));
  const send = (src: string, dest: string, body: object) =>
    nodes[ids.indexOf(dest)]!.stdin.write(`${JSON.stringify({ src, dest, body })}\n`);
  const retries = setInterval(() => send(`c${++requests}`, "n0", request), 500);
  const kill = () => {
    clearInterval(retries);
    for (const node of nodes) node.kill("SIGKILL");
    return Promise.all(closed).then(() => {});
  };
  onTestFinished(kill);
  return new Promise((resolve, reject) => {
    for (const [i, node] of nodes.entries()) {
      node.on("exit", (status) => reject(new Error(`${ids[i]} exited with status ${status}`)));
      node.stdin.on("error", () => {}); // messages are still under way when the nodes die
      send("c0", ids[i]!, { type: "init", msg_id: 0, node_id: ids[i], node_ids: ids });
      createInterface(node.stdout).on("line", (line) => {
        const { src, dest, body } = JSON.parse(line);
        if (ids.includes(dest)) send(src, dest, body);
        else if (dest !== "c0") resolve(body);
      });
    }
  }).finally(kill);
}

test("the solution of the Raft lab survives SIGKILL on three processes, but only with a disk", async () => {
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
])("the file `%s` is refused", { tags: "deep" }, (code, message) => {
  writeFileSync(join(cwd, "bad.ts"), code);
  expect(spawnSync(process.execPath, [...command, "bad.ts"], { cwd, encoding: "utf8" })).toMatchObject({
    status: 2,
    stdout: "",
    stderr: expect.stringContaining(message),
  });
});
