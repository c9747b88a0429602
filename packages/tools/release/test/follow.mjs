// @ts-check
/** Does what a section of the manual tells its reader to do. */
import assert from "node:assert/strict";
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { expect } from "@playwright/test";
import { readCourse } from "./browser.mjs";
import { section } from "./manual.mjs";

/** @typedef {import("./terminal.mjs").Terminal} Terminal */

/**
 * @typedef {object} Options
 * @property {(command: string) => string} [adapt] Returns the command to run in place of the page's.
 * @property {(url: string) => Promise<unknown>} [use] Gets the address of each server.
 * @property {boolean} [waitsForDev] Repeats the commands until `dev` has recorded what they need, as the tutorial advises.
 */

/**
 * Types the commands of a section, and saves its other code blocks as files.
 * @param {Terminal} terminal
 * @param {string} heading
 * @param {Options} [options]
 */
export async function follow(terminal, heading, options = {}) {
  const blocks = section(heading).blocks();
  assert(blocks.length > 0, `The manual has nothing to follow under "${heading}".`);
  for (const block of blocks) {
    const enter = () => type(terminal, block.code, options);
    if (block.language !== "console") save(terminal, block);
    else if (options.waitsForDev) await expect(enter).toPass({ timeout: 300_000 });
    else await enter();
  }
}

/** If the page shows a command's output, it must be the whole output. @param {Terminal} terminal @param {string} transcript @param {Options} options */
async function type(terminal, transcript, { adapt = (command) => command, use = readCourse }) {
  assert(transcript.startsWith("$ "), `This block must begin with a command after "$ ":\n${transcript}`);
  for (const entry of transcript.split(/^\$ /m).slice(1)) {
    const [command = "", ...shown] = entry.trim().split("\n");
    if (command === "npm install") {
      assertLocalSource(terminal);
      assert.doesNotMatch(await terminal.run(adapt(command)), /lightcone@.*\bprepare\b/); // a warning about scripts
    } else if (/ (dev|start)$/.test(command)) await terminal.serve(adapt(command), use);
    else {
      const output = await terminal.run(adapt(command));
      if (shown.length > 0)
        assert.deepEqual({ command, lines: linesOf(output) }, { command, lines: linesOf(shown.join("\n")) });
    }
  }
}

/** Leaves out durations, lines of progress and npm's own remarks, which depend on the machine. @param {string} output */
const linesOf = (output) =>
  stripVTControlCharacters(output)
    .replace(/^(npm warn|npm notice|\[\d+ s\]).*\n/gm, "")
    .replace(/\([\d.]+ s\)/g, "")
    .trim()
    .split(/\r?\n/);

/** The paragraph before a block names its file last. @param {Terminal} terminal @param {import("./manual.mjs").Block} block */
function save({ path }, { introduction, language, code }) {
  const name = introduction.match(/(?<=`)[\w/-]+\.\w+(?=`)/g)?.at(-1);
  assert(name !== undefined, `The manual names no file in "${introduction}".`);
  const file = path(name);
  mkdirSync(dirname(file), { recursive: true });
  if (language === "diff") writeFileSync(file, patched(readFileSync(file, "utf8"), code));
  else if (introduction.includes("to the end of")) appendFileSync(file, `\n${code}\n`);
  else writeFileSync(file, `${code}\n`);
}

/** @param {string} text @param {string} diff */
function patched(text, diff) {
  const without = (/** @type {string} */ sign) =>
    diff
      .split("\n")
      .filter((line) => !line.startsWith(sign))
      .map((line) => line.slice(1))
      .join("\n");
  const parts = text.split(without("+"));
  assert(parts.length === 2, `This change must fit its file in exactly one place:\n${diff}`);
  return parts.join(without("-"));
}

/** A new course must depend on the package under test, not on one from a registry. @param {Terminal} terminal */
export function assertLocalSource(terminal) {
  const { dependencies } = JSON.parse(readFileSync(terminal.path("package.json"), "utf8"));
  assert.match(dependencies.lightcone, /^(git\+file:|file:vendor\/)/);
}
