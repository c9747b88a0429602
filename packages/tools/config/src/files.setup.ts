import { afterAll, vi } from "vitest";

// Test files share their process, so none may leave its stubs to the next one.
afterAll(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
});
