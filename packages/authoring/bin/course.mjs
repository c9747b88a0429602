#!/usr/bin/env node
// The earlier name of `lightcone`. Without arguments, it prints the help.
if (process.argv.length === 2) process.argv.push("help");
await import("./lightcone.mjs");
