import { chmodSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { loadToken } from "./token-file.ts";

function createProject() {
  const project = mkdtempSync(join(tmpdir(), "token "));
  onTestFinished(() => rmSync(project, { recursive: true }));
  return { project, token: loadToken(project), file: join(project, ".lightcone/dev-token") };
}

test("a project keeps its own token, in a folder that Git ignores", () => {
  const { project, token } = createProject();
  expect(loadToken(project)).toBe(token);
  expect(createProject().token).not.toBe(token);
  expect(readFileSync(join(project, ".lightcone/.gitignore"), "utf8").split("\n")).toContain("*");
});

test.each(["", "\n", "secret", "a".repeat(47)])("the damaged token %j is replaced", (text) => {
  const { project, file } = createProject();
  writeFileSync(file, text);
  const token = loadToken(project);
  expect(token).toMatch(/^[0-9a-f]{48}$/);
  expect(loadToken(project)).toBe(token);
});

test("a token that other users could read is replaced by a private one", { tags: "posix" }, () => {
  const { project, token, file } = createProject();
  chmodSync(file, 0o644);
  expect(loadToken(project)).not.toBe(token);
  expect(statSync(file).mode & 0o777).toBe(0o600);
});
