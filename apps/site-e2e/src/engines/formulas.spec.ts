import { expect, test } from "./fixtures.ts";
import { lastingErrors } from "./lasting-errors.ts";

for (const [formula, rest, isError] of [
  ["that is laid out before its end is parsed does not count", "<mi>b</mi>", false],
  ["without a denominator counts", "", true],
] as const)
  test(`a fraction ${formula} as an error`, async ({ driver }) => {
    await driver.open("about:blank");
    await driver.evaluate((rest) => {
      document.write("<!doctype html><math><mfrac><mi>a</mi>");
      document.body.getBoundingClientRect();
      document.write(`${rest}</mfrac></math>`);
      document.close();
    }, rest);
    const errors: string[] = [];
    await expect.poll(async () => errors.push(...(await driver.takeErrors()))).toBeGreaterThan(0);
    expect(await driver.evaluate(lastingErrors, errors)).toEqual(isError ? errors : []);
    await driver.open("about:blank");
    await driver.takeErrors();
  });
