import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";

const command = fileURLToPath(new URL("../../bin/engines.mjs", import.meta.url));

/** Runs the command on a machine that has only these programs. */
function runWith(programs: readonly string[], env: Record<string, string> = {}) {
  const folder = mkdtempSync(join(tmpdir(), "engines-"));
  for (const name of programs) writeFileSync(join(folder, name), "");
  const { status, stdout } = spawnSync(process.execPath, [command], {
    env: { PATH: folder, ...env },
    encoding: "utf8",
  });
  rmSync(folder, { recursive: true });
  return { status, lines: stdout.split("\n").filter(Boolean) };
}

// Other systems skip these tests because their Firefox is not on the PATH.
describe.runIf(process.platform === "linux")("before the tests", () => {
  test("a machine with all browsers gets no message", () => {
    expect(runWith(["firefox-esr", "WebKitWebDriver", "Xvfb"], { CI: "true" })).toEqual({
      status: 0,
      lines: [],
    });
  });

  test("each missing browser gets one line, and the tests go on", () => {
    const lines = [expect.stringContaining("No Firefox"), expect.stringContaining("No WebKit")];
    expect(runWith(["WebKitWebDriver"])).toEqual({ status: 0, lines });
  });

  test("continuous integration fails without a browser", () => {
    expect(runWith(["firefox"], { CI: "true" })).toEqual({
      status: 1,
      lines: [expect.stringContaining("No WebKit")],
    });
  });
});
