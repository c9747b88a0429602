#!/usr/bin/env node
// Runs before `npm test`. The three steps share a process, because a test after a small edit takes only seconds.
await import("./install.mjs");
await import("./browser.mjs");
await import("./engines.mjs");
