import { readdirSync, readFileSync } from "node:fs";
import { deep } from "@lightcone/config/covered";
import { readExecution } from "@lightcone/diagrams/executions";
import { floorOf, momentAt, sizeOf, stagingOf } from "@lightcone/diagrams/scene";
import { buttonsAt, menuAt, messageMenu, offersAt, startOf } from "../src/rules.ts";
import { expect, test } from "vitest";
import { serializeEdits } from "../src/name-move.ts";
import { checkTaps } from "./taps.ts";

const content = new URL("../../../content/", import.meta.url);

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

/** The names of the moves that neither a button nor a target of the drawing has. */
function untouchableIn(start, floor) {
  const { staging, story } = start;
  return story.steps.flatMap((now, step) => {
    const { targets } = floor.front(momentAt(staging, now, { since: null, subject: null }));
    const menus = targets.flatMap(({ thing }) =>
      thing.kind === "message" ? messageMenu(start, now, thing.envelope) : menuAt(start, now, thing),
    );
    const touchable = new Set([...buttonsAt(start, now), ...menus].map(serializeEdits));
    return offersAt(start, step)
      .filter((offer) => offer.reason === null && !touchable.has(serializeEdits(offer)))
      .map(({ name }) => name);
  });
}

test.each([326, 820])("a sequence diagram of %i pixels has a target for each move of its game", (width) => {
  const drawn = games
    .map((game) => ({ ...game, size: sizeOf([game.start.staging], width) }))
    .filter(({ size }) => size.isSequence);
  const missing = drawn.flatMap(({ path, start, size }) =>
    untouchableIn(start, floorOf(start.staging, size)).map((name) => `${path}: ${name}`),
  );
  expect([...new Set(missing)]).toEqual([]);
  expect(drawn.length).toBeGreaterThan(0);
});
