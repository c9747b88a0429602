import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { openUpdates } from "./updates.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A preview in which the lesson has been saved once. `after` returns the number of renderings since its last call. */
async function preview(lineEnd = "\n") {
  let text = "";
  let renderings = 0;
  const updates = openUpdates(
    async () => void renderings++,
    () => text,
  );
  const save = (prose: string, code: string, ...others: readonly string[]) => {
    text = ["Before", "```ts cell id=sum", code, "```", prose].join(lineEnd);
    updates.onChanges(["a/lesson.mdx", ...others]);
  };
  const after = async (ms: number) => {
    await vi.advanceTimersByTimeAsync(ms);
    const count = renderings;
    renderings = 0;
    return count;
  };
  save("prose", "1");
  expect(await after(0)).toBe(1);
  return { updates, save, after };
}

test.each(["\n", "\r\n"])(
  "new code and its outputs are rendered once, with lines that end in %j",
  async (end) => {
    const { updates, save, after } = await preview(end);
    save("prose", `2${end}3`);
    updates.onChanges(["a/recorded/first.json"]);
    expect(await after(500)).toBe(0);
    updates.onRun();
    updates.onChanges(["a/recorded/sum.json"]);
    expect(await after(100)).toBe(1);
    updates.onChanges(["a/recorded/checksum.txt"]);
    updates.onRun();
    expect(await after(10_000)).toBe(0);
  },
);

test("the code of a slow cell appears before its outputs", async () => {
  const { updates, save, after } = await preview();
  save("prose", "2");
  expect(await after(2000)).toBe(1);
  updates.onChanges(["a/recorded/sum.json"]);
  expect(await after(0)).toBe(1);
});

test("prose and other files appear at once, even while a cell runs", async () => {
  const { save, after } = await preview();
  save("prose", "2");
  save("other prose", "2");
  expect(await after(0)).toBe(1);
  save("other prose", "3", "glossary.json");
  expect(await after(0)).toBe(1);
  expect(await after(10_000)).toBe(0);
});

test("all changes during a rendering lead to one more", async () => {
  const render = vi.fn(() => new Promise<void>((resolve) => setTimeout(resolve, 300)));
  const updates = openUpdates(render, () => null);
  for (let change = 0; change < 4; change++) {
    updates.onChanges(["course.json"]);
    await vi.advanceTimersByTimeAsync(50);
  }
  await vi.runAllTimersAsync();
  expect(render).toHaveBeenCalledTimes(2);
});
