// @ts-check
/** Tests a program with the installed command. */
import assert from "node:assert/strict";
import { readFileSync, rmSync, writeFileSync } from "node:fs";

const echo = `import { createInterface } from "node:readline";
for await (const line of createInterface(process.stdin)) {
  const { src, dest, body } = JSON.parse(line);
  const reply = { ...body, type: body.type + "_ok", in_reply_to: body.msg_id };
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
}
`;

const options = "--node-count 1 --operations 5 --timeout 60 --init-timeout 60";

/** @param {import("./terminal.mjs").Terminal} terminal */
export async function proveRealProcesses({ path, run }) {
  writeFileSync(path("echo.mjs"), echo);
  const printed = await run(
    `npx --no lightcone test --workload echo ${options} --html report.html -- node echo.mjs`,
  );
  assert.match(printed, /the program passes/);
  assert.match(readFileSync(path("report.html"), "utf8"), /Space-time diagram/);
  for (const file of ["echo.mjs", "report.html"]) rmSync(path(file));
}
