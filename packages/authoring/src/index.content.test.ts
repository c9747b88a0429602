import { createRequire } from "node:module";
import { expect, test } from "vitest";
import { built } from "../test/built.ts";

test("in a clone, @lightcone/authoring has the exports of lightcone/authoring", async () => {
  const authoring = await import(createRequire(import.meta.url).resolve("@lightcone/authoring"));
  expect(Object.keys(authoring).sort()).toEqual(Object.keys(built).sort());
  expect(await authoring.loadCourse(authoring.findRoot(import.meta.dirname))).toMatchObject({ ok: true });
});
