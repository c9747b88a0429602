// @ts-check
/** Checks a history with the installed command, which needs its thread and the code of the page beside it. */
import assert from "node:assert/strict";
import { readFileSync, rmSync } from "node:fs";

const history = `{:process 0, :type :invoke, :f :txn, :value [[:append 1 5] [:r 1 nil]]}
{:process 0, :type :ok, :f :txn, :value [[:append 1 5] [:r 1 [5]]]}
`;

/** @param {import("./terminal.mjs").Terminal} terminal */
export async function proveCheckHistory({ path, run }) {
  const printed = await run("npx --no lightcone check-history - --json --html report.html", history);
  assert.match(printed, /"model": "list-append"/);
  assert.match(readFileSync(path("report.html"), "utf8"), /strict serializable/);
  rmSync(path("report.html"));
}
