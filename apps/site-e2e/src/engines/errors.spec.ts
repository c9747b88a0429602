import { expect, test } from "./fixtures.ts";
import { mistakes, prepareMistakes } from "./mistakes.ts";

test("an error names its cell and its line", async ({ tab }) => {
  await tab.open();
  await tab.saveData();
  const messageOf = await prepareMistakes(tab);
  for (const [name, mistake] of Object.entries(mistakes))
    expect.soft(await messageOf(mistake), name).toMatch(new RegExp(`^${mistake.place}`));
});
