import { runInNewContext } from "node:vm";
import { expect, test, vi } from "vitest";
import { layoutScript } from "./layout-in-steps.ts";

/** Whether a loaded lesson begins to lay out its far blocks after this event. */
function beginsAfter(type: string, fields: object = {}): boolean {
  const window = new EventTarget();
  const setTimeout = vi.fn();
  runInNewContext(layoutScript, {
    setTimeout,
    addEventListener: window.addEventListener.bind(window),
    performance: { getEntriesByType: () => [{ name: "/lessons/raft/", type: "navigate" }] },
    document: { documentElement: { dataset: {} }, readyState: "complete" },
    location: { hash: "" },
    CSS: { supports: () => true },
    MutationObserver: class {
      observe = vi.fn();
    },
  });
  window.dispatchEvent(Object.assign(new Event(type), fields));
  return setTimeout.mock.calls.length > 0;
}

test("the layout of far blocks begins when the reader scrolls, touches the page or moves the pointer", () => {
  expect(beginsAfter("scroll")).toBe(true);
  expect(beginsAfter("pointerdown", { movementX: 0, movementY: 0 })).toBe(true);
  expect(beginsAfter("pointermove", { movementX: 0, movementY: -1 })).toBe(true);
});

test("a pointer that only rests over the new page begins nothing", () => {
  expect(beginsAfter("pointermove", { movementX: 0, movementY: 0 })).toBe(false);
});
