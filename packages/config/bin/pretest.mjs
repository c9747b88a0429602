#!/usr/bin/env node
// Runs before `npm test`.
await import("./install.mjs");
await import("./browser.mjs");
