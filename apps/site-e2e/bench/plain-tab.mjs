// @ts-check
/**
 * A tab of Chromium that behaves like a reader's. Playwright keeps Chromium from preparing pages. Puppeteer's own pages emulate a screen,
 * watch every request and worker, and are lost when a prepared page replaces them. So this file sends the protocol's commands itself.
 */
import { findBrowser } from "@lightcone/config/browser";
import { launch } from "puppeteer-core";

/** @typedef {import("puppeteer-core").CDPSession} Session */

export async function openTab() {
  const found = findBrowser();
  if (!found) throw new Error("No Chromium was found: install one, or set CHROMIUM_PATH to its path.");
  const browser = await launch({
    executablePath: found.path,
    args: [...found.args, "--window-size=1280,900"],
    headless: /headless.shell/.test(found.path) ? "shell" : true,
    targetFilter: (target) => String(target.type()) === "browser",
    waitForInitialPage: false,
  });
  const root = await browser.target().createCDPSession();
  return {
    /** @template Result @param {(page: Page) => Promise<Result>} use Gets the page that the tab shows now. */
    async withPage(use) {
      const { targetInfos } = await root.send("Target.getTargets", { filter: [{ type: "tab" }] });
      const targetId = targetInfos[0]?.targetId ?? "";
      const { sessionId } = await root.send("Target.attachToTarget", { targetId, flatten: true });
      const page = pageOf(await shownIn(sessionOf(root, sessionId)));
      return use(page).finally(() => root.send("Target.detachFromTarget", { sessionId }));
    },
    close: () => browser.close(),
  };
}

/** @param {Session} parent @param {string} id */
const sessionOf = (parent, id) => /** @type {Session} */ (parent.connection()?.session(id));

/** Chromium prepares pages only if a driver reaches the page through its tab. A prepared page has a subtype. @param {Session} tab */
async function shownIn(tab) {
  /** @type {Promise<Session>} */
  const shown = new Promise((resolve) =>
    tab.on("Target.attachedToTarget", ({ targetInfo, sessionId }) => {
      if (targetInfo.type === "page" && !targetInfo.subtype) resolve(sessionOf(tab, sessionId));
    }),
  );
  await tab.send("Target.setAutoAttach", { autoAttach: true, waitForDebuggerOnStart: false, flatten: true });
  return shown;
}

/** @typedef {ReturnType<typeof pageOf>} Page */

/** @param {Session} session */
const pageOf = (session) => ({
  /** @param {string} url */
  async open(url) {
    await session.send("Page.enable");
    const loaded = new Promise((resolve) => session.once("Page.loadEventFired", resolve));
    await Promise.all([session.send("Page.navigate", { url }), loaded]);
  },
  /** @template Result @param {() => Result} run @returns {Promise<Result>} */
  async evaluate(run) {
    const call = { expression: `(${run.toString()})()`, returnByValue: true };
    const { result, exceptionDetails } = await session.send("Runtime.evaluate", call);
    if (exceptionDetails) throw new Error(result.description);
    return result.value;
  },
  /** @param {string} key */
  async press(key) {
    await session.send("Input.dispatchKeyEvent", { type: "keyDown", key });
    await session.send("Input.dispatchKeyEvent", { type: "keyUp", key });
  },
  /** Moves, presses and releases without a pause. @param {{ x: number, y: number }} point */
  click: (point) =>
    Promise.all([
      session.send("Input.dispatchMouseEvent", { type: "mouseMoved", ...point }),
      session.send("Input.dispatchMouseEvent", {
        type: "mousePressed",
        button: "left",
        clickCount: 1,
        ...point,
      }),
      session.send("Input.dispatchMouseEvent", {
        type: "mouseReleased",
        button: "left",
        clickCount: 1,
        ...point,
      }),
    ]),
});
