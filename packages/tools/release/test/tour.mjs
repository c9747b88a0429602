// @ts-check
/** A short tour of the installed package. It needs no shell or browser, so it also runs on Windows. */
import assert from "node:assert/strict";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect } from "@playwright/test";
import { root } from "../src/places.mjs";
import { proveCheckHistory } from "./check-history.mjs";
import { runProgram } from "./entry-points.mjs";
import { proveRealProcesses } from "./real-processes.mjs";

/** @typedef {import("./terminal.mjs").Terminal} Terminal */

/** @param {Terminal} terminal In an empty folder. @param {string} tarball */
export async function proveTour(terminal, tarball) {
  await install(terminal, tarball);
  await runProgram(terminal);
  await proveCheckHistory(terminal);
  await proveRealProcesses(terminal);
  await solveLab(terminal);
  await gradeClass(terminal);
  await writeCourse(terminal);
}

/** @param {Terminal} terminal @param {string} tarball */
async function install({ path, run }, tarball) {
  const name = basename(tarball);
  copyFileSync(tarball, path(name));
  writeFileSync(path("package.json"), '{ "private": true, "type": "module" }');
  await run(`npm install ./${name}`);
  const version = await run("npx --no --loglevel=error -- lightcone --version");
  assert.equal(`lightcone-${version.trim()}.tgz`, name);
}

/** @param {Terminal} terminal */
async function solveLab({ run }) {
  await run("npx --no lightcone lab new store store.ts --stage 2");
  assert.match(await run("npx --no lightcone lab check store store.ts --stage 1"), /Stage 1 passes/);
}

/** @param {Terminal} terminal */
async function gradeClass({ path, run }) {
  const receipts = join(root, "packages/authoring/test/fixtures/released/receipts");
  mkdirSync(path("class"));
  copyFileSync(join(receipts, "receipt-system-models-vote-once.json"), path("class/receipt.json"));
  assert.match(await run("npx --no lightcone receipt class/receipt.json"), /passes, with the same verdict/);
  assert.match(await run("npx --no lightcone grade class"), /vote-once,passes/);
}

/** @param {Terminal} terminal */
async function writeCourse({ path, run, serve }) {
  await run("npx --no lightcone new my-course");
  await run("cd my-course");
  const product = String(1234 * 1001);
  await serve("npx --no lightcone dev", async (url) => {
    const signedIn = await fetch(url, { redirect: "manual" });
    const headers = { cookie: signedIn.headers.get("Set-Cookie")?.split(";")[0] ?? "" };
    assert.match(await firstLessonAt(url, headers), /data-blocks/);
    assert(!(await firstLessonAt(url, headers)).includes(product));
    addCell(path("lessons/first-lesson/lesson.mdx"), "1234 * 1001;");
    await expect(async () => assert((await firstLessonAt(url, headers)).includes(product))).toPass({
      timeout: 180_000,
    });
    assert.doesNotMatch(await firstLessonAt(url), /data-blocks/); // without the token
  });
  await run("npx --no lightcone record");
  await run("npx --no lightcone check");
  await run("npx --no lightcone build");
  await serve("npx --no lightcone start", async (url) =>
    assert((await firstLessonAt(url)).includes(product)),
  );
}

/** Saves the lesson with the line endings of Windows. @param {string} lesson @param {string} code */
function addCell(lesson, code) {
  const cell = ["```ts cell id=added", code, "```"].join("\n");
  const text = readFileSync(lesson, "utf8").replace("<Takeaways>", `${cell}\n\n<Takeaways>`);
  writeFileSync(lesson, text.replaceAll(/\r?\n/g, "\r\n"));
}

/** @param {string} url The address of a course. @param {Record<string, string>} headers */
async function firstLessonAt(url, headers = {}) {
  const response = await fetch(new URL("lessons/first-lesson/", url), { headers });
  assert.equal(response.status, 200);
  return response.text();
}
