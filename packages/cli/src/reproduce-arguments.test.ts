import { expect, test } from "vitest";
import { readReproduce } from "./reproduce-arguments.ts";

const words = (text: string) => readReproduce(text.split(" ").filter((word) => word !== ""));

test("the arguments can choose claims, parameters and a format", () => {
  expect(words("")).toEqual({ name: "reproduce", prefix: null, isJson: false, parameters: {} });
  expect(words("wars --n 3 --profile=lnkd-disk --json")).toEqual({
    name: "reproduce",
    prefix: "wars",
    isJson: true,
    parameters: { n: "3", profile: "lnkd-disk" },
  });
  expect(words("clock-sync --offset -5")).toMatchObject({ parameters: { offset: "-5" } });
});

test("wrong arguments give an error message", () => {
  expect(words("wars --n")).toBe("--n has no value.");
  expect(words("wars --n --json")).toBe("--n has no value.");
  expect(words("wars --n 3 --n 5")).toBe("--n is given twice.");
  expect(words("wars abd")).toBe(
    'Unexpected argument "abd": name one claim or model, and write parameters as --name value.',
  );
  expect(words("--n 3")).toBe("--n is a parameter of a model. Name the model too: `reproduce wars --n 5`.");
});
