import { covered, deep } from "@lightcone/config/covered";
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import fingerprintsOf from "./fingerprints.ts";

/** How many of the 20 recorded seeds are compared. Most faults show in the first run; a deep run compares all 20. */
const seeds = deep(1, 20);
const fingerprints = fingerprintsOf(seeds);
const all = Object.values(fingerprints).flatMap((runs) => Object.values(runs).flat());

const read = (file: string) => readFileSync(new URL(file, import.meta.url), "utf8");

// To update the file after a change of the kernel or of a protocol, run this test with LIGHTCONE_DEEP=1 and --update.
it("D1 fingerprints in Node equal the recorded ones", async () => {
  const first = (_: string, value: unknown) => (Array.isArray(value) ? value.slice(0, seeds) : value);
  if (seeds < 20) expect(fingerprints).toEqual(JSON.parse(read("./fingerprints.json"), first));
  else await expect(`${JSON.stringify(fingerprints, null, 2)}\n`).toMatchFileSnapshot("./fingerprints.json");
  covered({ seeds: all.length });
});

it("D1 every protocol with an entry point has fingerprints", () => {
  const { exports } = JSON.parse(read("../package.json")) as { exports: Record<string, string> };
  expect(Object.keys(fingerprints), "write evidence/NAME/runs.ts, and run `npm run generate`").toEqual(
    Object.keys(exports).filter(
      (entryPoint) => exports[entryPoint] === `./src/${entryPoint.slice(2)}/index.ts`,
    ),
  );
  for (const runs of Object.values(fingerprints)) expect(Object.keys(runs)).not.toEqual([]);
});

it("every seed has a different fingerprint", () => {
  expect(new Set(all).size).toBe(all.length);
});
