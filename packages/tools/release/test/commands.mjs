// @ts-check
/** Runs the commands that the tutorial and the tour do not use. */
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../src/places.mjs";

/** @param {import("./terminal.mjs").Terminal} terminal In a project with the package, but without a course. */
export async function proveCommands({ path, run }) {
  const lightcone = (/** @type {string} */ args) => run(`npx --no lightcone ${args}`);
  assert.match(await lightcone("list"), /^ {2}cap {2}[^]*^ {4}cap\/[^]*^Labs\n[^]*^ {4}raft\/election {2}/m);
  assert.match(await lightcone("matrix"), /Table I of Dwork/);
  assert.match(await lightcone("reproduce wars"), /all are as claimed/);
  assert.match(await lightcone("reproduce double-spend --q 0.2 --z 6"), /double-spend/);
  assert.match(await lightcone("check --claim wars"), /✓ claims/);

  assert.match(await lightcone("gradescope week-1"), /autograder.zip grades "week-1"/);
  writeFileSync(path("proof.md"), "Why is $2q > n$ needed?\n\n## Answer\n\nQuorums must overlap.\n");
  await lightcone("exam time-and-order/logical-clocks=4 proof.md=2");
  assert.match(readFileSync(path("exam/sheet-B.html"), "utf8"), /data:font\/woff2[^]*<svg/);

  assert.match(await lightcone("lab task store --stage 2"), /^# Stage 2: /m);
  await lightcone("new with-lab");
  await run("cd with-lab && npx --no lightcone new drill first-lesson Quorums");
  assert.match(await run("cd with-lab && npx --no lightcone record --lesson first-lesson"), /2 drills/);
  await run("cd with-lab && npx --no lightcone new lab Set");
  assert.match(await run("cd with-lab && npx --no lightcone lab verify set"), /✓ ignores-the-disk/);
  await run("cd with-lab && npx --no lightcone copy lab store");
  assert.match(readFileSync(path("with-lab/labs/store/lab.md"), "utf8"), /^title:/m);

  await run("cd with-lab && rm -r tsconfig.json .vscode .lightcone && npx --no lightcone editor");

  mkdirSync(path("notes"));
  writeFileSync(path("notes/quorums.md"), "# Quorums\n\n??? question\n    They overlap.\n");
  await run("cd with-lab && npx --no lightcone import ../notes");
  const note = path("with-lab/imported/notes/quorums.md");
  assert.match(readFileSync(note, "utf8"), /<details>/);
  writeFileSync(note, "[a](/docs/labs/) [b](/docs/simulation/) [d](/docs/changelog/) [c](/docs/none/)\n");
  assert.match(
    await run("cd with-lab && npx --no lightcone check --lesson quorums"),
    /1 warning\b.*\/docs\/none\//s,
  );

  const guide = readFileSync(join(root, "docs/exploration.md"), "utf8");
  writeFileSync(path("pings.ts"), /```ts from=\S*pings\.ts\n(.*?)```/s.exec(guide)?.[1] ?? "");
  const sweep = "sweep pings.ts --count 100";
  for (const part of [1, 2]) await lightcone(`${sweep} --part ${part}/2`);
  // In an asynchronous network, ping suspects nodes that are alive.
  for (const args of [`${sweep} --out whole.json`, "merge pings.parts"])
    assert.match(await lightcone(`${args}; test $? = 1`), /✗ strong accuracy/);
  assert.deepEqual(readFileSync(path("pings.summary.json")), readFileSync(path("whole.json")));
}
