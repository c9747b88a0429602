import { expect, test } from "vitest";
import { untriedCommands } from "./help.mjs";

test("a command counts as tried only under its own name", () => {
  const help = ["", " new FOLDER", " new lesson NAME", " check", " check-history FILE"]
    .map((name) => `  lightcone${name}   does it`)
    .join("\n");
  const lines = ["npx --no lightcone new lesson A", "npx --no lightcone check-history a"];
  expect(untriedCommands(help, lines)).toEqual(["lightcone", "lightcone new", "lightcone check"]);
});
