import { existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it, vi } from "vitest";
import { unlessMade } from "./unless-made.mjs";

const home = mkdtempSync(join(tmpdir(), "made-"));
afterAll(() => rmSync(home, { recursive: true }));

it("makes a folder when its inputs have changed, when it is gone, after a failure, and when nobody knows", async () => {
  vi.spyOn(console, "log").mockReturnValue(undefined);
  const folder = join(home, "out");
  let made = 0;
  const make = () => {
    made += 1;
    mkdirSync(folder, { recursive: true });
  };
  const madeWith = async (inputs: string) => {
    const before = made;
    await unlessMade(folder, make, inputs);
    return made > before;
  };
  expect([
    await madeWith("one"),
    await madeWith("one"),
    await madeWith("two"),
    await madeWith("two"),
  ]).toEqual([true, false, true, false]);
  rmSync(folder, { recursive: true });
  expect([await madeWith("two"), existsSync(folder)]).toEqual([true, true]);

  const fail = () => Promise.reject(new Error("no"));
  await expect(unlessMade(folder, fail, "three")).rejects.toThrow("no");
  expect(await madeWith("two")).toBe(true);
  expect([await madeWith(""), await madeWith("two")]).toEqual([true, true]);
});
