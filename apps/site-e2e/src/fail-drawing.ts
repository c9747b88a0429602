import type { Locator } from "@playwright/test";
import { expect } from "./expect.ts";

/**
 * Makes the nearest component with a state around an element throw "on purpose" while React draws it. Pages have no switch for
 * that, so this reads React's private fields.
 */
export const failDrawing = (locator: Locator): Promise<void> =>
  expect.poll(() => locator.first().evaluate(fail)).toBe(true);

/** Runs in the page. False until React has taken over the element. */
function fail(element: Element): boolean {
  const update = () => {
    throw new Error("on purpose");
  };
  const own = Object.entries(element).find(([key]) => key.startsWith("__reactFiber$"))?.[1];
  for (let fiber = own; fiber; fiber = fiber.return) {
    let setState = fiber.stateNode?.setState?.bind(fiber.stateNode);
    for (let hook = fiber.memoizedState; hook; hook = hook.next) setState ??= hook.queue?.dispatch;
    if (!setState) continue;
    setState(update);
    return true;
  }
  return false;
}
