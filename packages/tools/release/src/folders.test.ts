import { expect, it } from "vitest";
import { guides } from "./installed/cli-folders.ts";
import { compiled } from "./installed/site-folders.ts";

it("the installed command checks links against the guides that the site shows", () => {
  expect(guides).toBe(compiled.guides);
});
