#!/usr/bin/env node
// Help and error messages are printed before anything else is loaded.
import { installation } from "../../cli/src/installation.mjs";
import { readLightcone } from "../../cli/src/lightcone-arguments.mjs";
import { ignoreClosedPipes } from "../../cli/src/closed-pipes.mjs";

ignoreClosedPipes();
const args = process.argv.slice(2);
const command = readLightcone(args);
if ("text" in command) {
  process.stdout.write(command.text);
  process.exitCode = command.status;
} else {
  const { loadCommand } = await import("../src/compiled/load-command.mjs");
  const main = await loadCommand("lightcone");
  const { tuneEngineFor } = await import("../src/optimize-later.mjs");
  tuneEngineFor(command);
  process.exitCode = await main(args, { installation });
}
