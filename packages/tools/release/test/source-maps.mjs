// @ts-check
/** Follows the source maps of the installed package, as an editor and Node do. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { createInterface } from "node:readline";

/** @param {import("./terminal.mjs").Terminal} terminal In a project with the package. */
export async function findSources({ path, run }) {
  const file = path("mistake.mjs");
  writeFileSync(file, 'import { defineProtocol } from "lightcone";\ndefineProtocol({ name: "empty" });\n');
  const source = /lightcone\/dist\/sources\/packages\/simulation\/src\/protocol\/define-protocol\.ts/;

  const trace = await run("node --enable-source-maps mistake.mjs; test $? = 1");
  assert.match(trace, new RegExp(`^ +at .*${source.source}:\\d+`, "m"));

  const definition = await definitionAt(path("node_modules/typescript/lib/tsserver.js"), file, 2);
  assert.match(definition.file, source);
  assert.match(
    readFileSync(definition.file, "utf8").split("\n")[definition.start.line - 1] ?? "",
    /^export .*defineProtocol/,
  );
}

/**
 * Asks TypeScript's server for the definition of the first word of a line.
 * @param {string} program @param {string} file @param {number} line
 * @returns {Promise<{ file: string, start: { line: number } }>}
 */
async function definitionAt(program, file, line) {
  const server = spawn(process.execPath, [program, "--disableAutomaticTypingAcquisition"]);
  /** @param {string} command @param {object} args */
  const ask = (command, args) =>
    server.stdin.write(`${JSON.stringify({ seq: 0, type: "request", command, arguments: args })}\n`);
  ask("compilerOptionsForInferredProjects", { options: { module: "nodenext", allowJs: true } });
  ask("open", { file });
  ask("definition", { file, line, offset: 1 });
  try {
    for await (const text of createInterface(server.stdout))
      if (text.includes('"command":"definition"')) return JSON.parse(text).body[0];
    throw new Error("TypeScript's server has ended without an answer.");
  } finally {
    server.kill();
  }
}
