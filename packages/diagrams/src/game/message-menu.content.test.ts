import { readdirSync, readFileSync } from "node:fs";
import { deep } from "@lightcone/config/covered";
import { expect, test } from "vitest";
import { checkTaps } from "../../test/taps.ts";
import { readExecution } from "../executions.ts";
import { stagingOf } from "../scene.ts";
import { startOf } from "./position.ts";

const content = new URL("../../../../content/", import.meta.url);

function executionsIn(data) {
  if (typeof data !== "object" || data === null) return [];
  return "envelopes" in data && "fingerprint" in data
    ? [readExecution(data)]
    : Object.values(data).flatMap(executionsIn);
}

const games = readdirSync(content, { recursive: true, encoding: "utf8" })
  .filter((path) => /recorded[\\/].+\.json$/.test(path))
  .filter((path) => deep(/fallacies|remote-calls|-cap\b/, /./).test(path))
  .flatMap((path) =>
    executionsIn(JSON.parse(readFileSync(new URL(path, content), "utf8")))
      .filter(({ appearance }) => appearance?.goal ?? appearance?.moves)
      .map((execution) => ({ path, start: startOf(stagingOf(execution)) })),
  );

test("in our games, the messages offer the opponent's moves, whichever step the reader has chosen", () => {
  const compared = games.filter(({ path, start }) => {
    try {
      return checkTaps(start) > 0;
    } catch (cause) {
      throw new Error(`The menus of ${path} are wrong.`, { cause });
    }
  });
  expect(compared.length).toBeGreaterThan(deep(1, 20));
});
