import { expect, test } from "vitest";
import { separateNames } from "./separate-names.ts";

test("a name from the root collides only with another meaning", () => {
  const sources = ["lightcone", "lightcone/simulation", "course/own"].map(
    (module) => `import { crash } from "${module}"; crash;`,
  );
  expect(separateNames(sources).map(({ renamed }) => Object.keys(renamed))).toEqual([[], [], ["crash"]]);
});
