/** Starts Chromium, Firefox or WebKit behind one interface. */
import { missingEngines } from "../../bin/find-engines.mjs";
import { openDeadEnd } from "./dead-end.ts";
import { type Driver, type Engine, engines } from "./driver.ts";
import { startChromium, startFirefox } from "./puppeteer.ts";
import { startWebKit } from "./webkit.ts";

export { type Driver, type Engine, engines, type Key, type Point } from "./driver.ts";

/** The engines in which tests can run on this machine. */
export function installedEngines(): Engine[] {
  const missing: readonly Engine[] = missingEngines();
  return engines.filter((engine) => !missing.includes(engine));
}

const starters: Record<Engine, (proxyPort: number) => Promise<Driver>> = {
  chromium: startChromium,
  firefox: startFirefox,
  webkit: startWebKit,
};

/**
 * Starts a browser that reaches only `127.0.0.1` and `localhost`. The caller closes it.
 *
 * @throws {Error} if the browser is not installed.
 */
export async function startBrowser(engine: Engine): Promise<Driver> {
  const deadEnd = await openDeadEnd();
  const driver = await starters[engine](deadEnd.port);
  return { ...driver, close: () => driver.close().finally(deadEnd.close) };
}
