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

const protocol = `import { defineProtocol, effects } from "lightcone/simulation";
export const server = defineProtocol({
  name: "echo",
  init: () => [null],
  onRequest: (state, { id, operation }) => [state, effects().reply(id, { echo: operation.echo })],
  onMessage: {},
  onTimer: {},
});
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
  writeFileSync(path("echo.ts"), protocol);
  const hosted = await run(`npx --no lightcone test --workload echo ${options} -- lightcone node echo.ts`);
  assert.match(hosted, /the program passes/);
  for (const file of ["echo.mjs", "echo.ts", "report.html"]) rmSync(path(file));
}
