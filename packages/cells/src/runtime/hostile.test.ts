import { expect, test } from "vitest";
import { hostiles } from "../../test/hostile.ts";
import { reportOf } from "../../test/toy-library.ts";

test.each(hostiles.map(({ name, cells, expected }) => [name, cells, expected] as const))(
  "%s",
  (_, cells, expected) => {
    if (typeof expected === "string") expect(reportOf(...cells)).toBe(expected);
    else expect(reportOf(...cells)).toMatch(expected);
  },
);
