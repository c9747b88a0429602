import { expect as original, type Locator } from "@playwright/test";

/** This limit only ends tests that hang. Slow tests are normal on a busy machine. */
export const expectTimeoutMs = 120_000;

/** The assertions that can only hold for an element in the given state. */
const neededStates: Readonly<Record<string | symbol, "attached" | "visible" | undefined>> = {
  toBeAttached: "attached",
  toBeEnabled: "attached",
  toBeFocused: "attached",
  toBeInViewport: "attached",
  toBeVisible: "visible",
  toContainText: "attached",
  toHaveAttribute: "attached",
  toHaveText: "attached",
  toHaveValue: "attached",
};

/**
 * Playwright's `expect`, but an assertion about an element first waits for that element. While the element is missing, each attempt of
 * the original describes the whole page for a possible error message, which takes 80 ms in a short lesson.
 */
export const expect = new Proxy(original.configure({ timeout: expectTimeoutMs }), {
  apply(target, _, [actual, message]) {
    const assertions = target(actual, message);
    return isLocator(actual) ? waitingFor(actual, assertions) : assertions;
  },
});

const isLocator = (value: unknown): value is Locator => value instanceof Object && "waitFor" in value;

const waitingFor = (locator: Locator, assertions: object) =>
  new Proxy(assertions, {
    get(target, name) {
      const assertion = Reflect.get(target, name);
      const state = neededStates[name];
      if (state === undefined) return assertion;
      return async (...args: readonly unknown[]) => {
        // Options can change the time limit or the expected state, and a list of texts can be empty.
        if (args.every((each) => typeof each === "string" || each instanceof RegExp))
          await locator.first().waitFor({ state, timeout: expectTimeoutMs });
        return assertion(...args);
      };
    },
  });
