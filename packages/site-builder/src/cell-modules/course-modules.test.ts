import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { moduleFiles, readStandardModules } from "./course-modules.ts";

test("a course's modules join the standard ones, and a change gives them new addresses", () => {
  const standard = mkdtempSync(join(tmpdir(), "modules-"));
  onTestFinished(() => rmSync(standard, { recursive: true }));
  mkdirSync(join(standard, "doors"));
  writeFileSync(join(standard, "doors.json"), JSON.stringify({ entryPoints: { ours: {} } }));
  writeFileSync(join(standard, "doors/exports.json"), JSON.stringify({ ours: [] }));
  const filesWith = (code: string) => {
    const ring = {
      name: "course/ring",
      code,
      imports: ["course/shared.A"],
      sources: { files: {}, needs: [], exports: [] },
      notices: [],
    };
    const shared = { name: "course/shared.A", code: "", imports: [], sources: null, notices: [] };
    return moduleFiles({ entries: [ring, shared] }, readStandardModules(standard));
  };
  const files = filesWith("one");
  const { entryPoints, exports } = JSON.parse(files.get("doors.json")!);
  expect(entryPoints).toMatchObject({
    ours: {},
    "course/ring": { isInner: false, imports: ["course/shared.A"] },
    "course/shared.A": { isInner: true },
  });
  expect(JSON.parse(files.get(exports)!)).toEqual({ ours: [], "course/ring": [] });
  expect(files.get(entryPoints["course/ring"].code)).toBe("one");
  expect(filesWith("two").has(entryPoints["course/ring"].code)).toBe(false);
});
