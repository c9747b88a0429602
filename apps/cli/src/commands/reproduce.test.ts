import { expect, test } from "vitest";
import { requestOf } from "../../test/request.ts";

const words = (text: string) => requestOf(`reproduce ${text}`.trim().split(" "));
const refusal = (text: string) => words(text).text.split("\n")[0];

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
  expect(refusal("wars --n")).toBe("--n has no value.");
  expect(refusal("wars --n --json")).toBe("--n has no value.");
  expect(refusal("wars --n 3 --n 5")).toBe("--n is given twice.");
  expect(refusal("wars abd")).toBe(
    'Unexpected argument "abd": name one claim or model, and write parameters as --name value.',
  );
  expect(refusal("--n 3")).toBe("--n is a parameter of a model. Name the model too: `reproduce wars --n 5`.");
});
