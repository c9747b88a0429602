/**
 * The processes behind WebKitGTK: a display server and the WebDriver server, which starts the browser.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { setTimeout as pause } from "node:timers/promises";
import { openDeadEnd } from "./dead-end.ts";
import { viewport } from "./driver.ts";
import { findWebKit, missingLines } from "../../bin/find-engines.mjs";

export type WebKitServer = {
  readonly url: string;
  /** Aborts some time after the browser has ended. WebKitWebDriver may not notice that, and would never answer. */
  readonly browserGone: AbortSignal;
  stop(): Promise<void>;
};

export async function startWebKitServer(): Promise<WebKitServer> {
  const programs = findWebKit();
  if (programs === undefined) throw new Error(missingLines.webkit);
  const home = mkdtempSync(join(tmpdir(), "lightcone-webkit-"));
  reduceMotion(home);
  const children: ChildProcess[] = [];
  const end = () => children.forEach((child) => child.kill());
  process.once("exit", end);
  const stop = async () => {
    process.off("exit", end);
    const running = children.filter((child) => child.pid !== undefined && !hasEnded(child));
    end();
    await Promise.all(running.map((child) => once(child, "exit")));
    rmSync(home, { recursive: true, force: true, maxRetries: 5 });
  };

  try {
    // Xvfb picks a free display and writes its number when it is ready. With `-terminate` it ends after its last client.
    const screen = `${viewport.width + 100}x${viewport.height + 200}x24`;
    const options = ["-displayfd", "1", "-screen", "0", screen, "-nolisten", "tcp", "-terminate", "5"];
    const display = spawn(programs.display, options, { stdio: ["ignore", "pipe", "ignore"] });
    children.push(display);
    const gone = new AbortController();
    display.once("exit", () => gone.abort());
    const env = environment(home, await firstLine(display.stdout));

    const port = await freePort();
    const server = spawn(programs.driver, ["--host=127.0.0.1", `--port=${port}`], {
      env,
      stdio: "ignore",
    });
    children.push(server);
    const url = `http://127.0.0.1:${port}`;
    while (!(await answers(`${url}/status`))) {
      if (hasEnded(server)) throw new Error("WebKitWebDriver ended before it answered.");
      await pause(20);
    }
    return { url, browserGone: gone.signal, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** WebKit takes `prefers-reduced-motion` from the settings of GTK. */
function reduceMotion(home: string): void {
  const folder = join(home, ".config", "gtk-3.0");
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "settings.ini"), "[Settings]\ngtk-enable-animations=false\n");
}

const hasEnded = ({ exitCode, signalCode }: ChildProcess) => exitCode !== null || signalCode !== null;

const answers = (url: string): Promise<boolean> =>
  fetch(url).then(
    ({ ok }) => ok,
    () => false,
  );

async function firstLine(input: Readable): Promise<string> {
  for await (const line of createInterface({ input })) return line;
  throw new Error("Xvfb ended before it opened a display.");
}

/** WebKitWebDriver cannot pick a port itself. */
async function freePort(): Promise<number> {
  const holder = await openDeadEnd();
  await holder.close();
  return holder.port;
}

/** The browser gets nothing of the user's desktop: no profile, no message bus, no graphics card. */
const environment = (home: string, display: string): NodeJS.ProcessEnv => ({
  PATH: process.env["PATH"],
  LANG: "C.UTF-8",
  HOME: home,
  XDG_RUNTIME_DIR: home,
  DISPLAY: `:${display}`,
  GDK_BACKEND: "x11",
  GSETTINGS_BACKEND: "memory",
  DBUS_SESSION_BUS_ADDRESS: "disabled:",
  NO_AT_BRIDGE: "1",
  WEBKIT_DISABLE_COMPOSITING_MODE: "1",
  WEBKIT_DISABLE_DMABUF_RENDERER: "1",
});
