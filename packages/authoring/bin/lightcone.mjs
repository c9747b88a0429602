#!/usr/bin/env node
// The earlier path of the command.
await import(new URL("../../cli/bin/lightcone.mjs", import.meta.url).href);
