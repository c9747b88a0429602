/** Chromium and Firefox through Puppeteer, which speaks WebDriver BiDi to an unchanged Firefox. */
import type { KeyInput, LaunchOptions } from "puppeteer-core";
import { findBrowser } from "../../bin/find-browser.mjs";
import { ownHosts } from "./dead-end.ts";
import { callOf, type Driver, type Engine, hangMs, resultOf, viewport } from "./driver.ts";
import { findFirefox, missingLines } from "../../bin/find-engines.mjs";

/** Without a window, Chromium may report that it has no pointer. */
const finePointer =
  "--blink-settings=primaryHoverType=2,availableHoverTypes=2,primaryPointerType=4,availablePointerTypes=4";

/** Puppeteer loses its tab if a page that Chromium has prepared replaces the current one. */
const noPrerendering = "--disable-features=Prerender2";

export async function startChromium(proxyPort: number): Promise<Driver> {
  const found = findBrowser();
  if (!found) throw new Error(missingLines.chromium);
  const proxy = [
    `--proxy-server=127.0.0.1:${proxyPort}`,
    `--proxy-bypass-list=<-loopback>;${ownHosts.join(";")}`,
  ];
  return drive("chromium", {
    executablePath: found.path,
    headless: /headless.shell/.test(found.path) ? "shell" : true,
    args: [...found.args, ...proxy, finePointer, noPrerendering, "--force-prefers-reduced-motion"],
  });
}

export async function startFirefox(proxyPort: number): Promise<Driver> {
  const executablePath = findFirefox();
  if (executablePath === undefined) throw new Error(missingLines.firefox);
  const extraPrefsFirefox = {
    "network.proxy.type": 1,
    "network.proxy.http": "127.0.0.1",
    "network.proxy.http_port": proxyPort,
    "network.proxy.ssl": "127.0.0.1",
    "network.proxy.ssl_port": proxyPort,
    "network.proxy.allow_hijacking_localhost": true,
    "network.proxy.no_proxies_on": ownHosts.join(","),
    // By default, Firefox sends its own requests directly if the proxy fails.
    "network.proxy.failover_direct": false,
    "network.proxy.allow_bypass": false,
    "network.dns.disablePrefetch": true,
    "network.trr.mode": 5,
    "network.connectivity-service.enabled": false,
    "network.captive-portal-service.enabled": false,
    // Without a window, Firefox reports that it has no pointer. These bits mean a fine pointer that can hover.
    "ui.primaryPointerCapabilities": 6,
    "ui.allPointerCapabilities": 6,
    // Spare processes make the start slower.
    "dom.ipc.processPrelaunch.enabled": false,
    "browser.newtab.preload": false,
    "extensions.webextensions.remote": false,
    "ui.prefersReducedMotion": 1,
    // The browser's own features would work on every page.
    "browser.ml.enable": false,
    "browser.translations.enable": false,
    "places.history.enabled": false,
    "reader.parse-on-load.enabled": false,
  };
  return drive("firefox", { browser: "firefox", executablePath, extraPrefsFirefox });
}

async function drive(engine: Engine, options: LaunchOptions): Promise<Driver> {
  const { launch } = await import("puppeteer-core"); // many processes load this file and start no browser with it
  const browser = await launch({
    ...options,
    defaultViewport: viewport,
    timeout: hangMs,
    protocolTimeout: hangMs,
    networkEnabled: false, // no test reads requests, and reporting each one slows down Firefox
  });
  const page = await browser.newPage();
  page.setDefaultTimeout(hangMs);
  const errors: string[] = [];
  page.on("pageerror", (error) => errors.push(String(error)));
  page.on("console", (message) => {
    if (message.type() === "error") errors.push(message.text());
  });
  return {
    engine,
    open: async (url) => void (await page.goto(url)),
    reload: async () => void (await page.reload()),
    async addInitScript(run) {
      const { identifier } = await page.evaluateOnNewDocument(`(${run.toString()})()`);
      return () => page.removeScriptToEvaluateOnNewDocument(identifier);
    },
    evaluate: async (run, ...values) => resultOf(await page.evaluate(callOf(run, values))),
    moveTo: ({ x, y }) => page.mouse.move(x, y),
    clickAt: ({ x, y }) => page.mouse.click(x, y),
    type: (text) => page.keyboard.type(text),
    async press(...keys) {
      for (const key of keys) await page.keyboard.down(key as KeyInput);
      for (const key of [...keys].reverse()) await page.keyboard.up(key as KeyInput);
    },
    takeErrors: async () => errors.splice(0),
    close: () => browser.close(),
  };
}
