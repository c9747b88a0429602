import { setTimeout as sleep } from "node:timers/promises";
import type { Browser, BrowserContextOptions, Page } from "@playwright/test";
import { hostOf } from "./sites.ts";
import { behindNetwork, type Network } from "./slow-network.ts";

export type Device = {
  readonly screen: BrowserContextOptions;
  /** Chromium slows down only the page's own thread, not its workers. */
  readonly slowdown: number;
  readonly network: Network | null;
};

export const desktop: Device = {
  screen: { viewport: { width: 1280, height: 800 } },
  slowdown: 1,
  network: null,
};

/** The phone has the figures of Lighthouse's default phone. */
export const phone: Device = {
  screen: { viewport: { width: 412, height: 823 }, isMobile: true, hasTouch: true },
  slowdown: 4,
  network: { roundTripMs: 150, kilobitsPerSecond: 1_600 },
};

/** For CPU times. Throttling keeps a thread busy, and storing the site for offline use is not part of any action. */
export const undisturbed = ({ screen }: Device): Device => ({
  screen: { ...screen, serviceWorkers: "block" },
  slowdown: 1,
  network: null,
});

export type Tab = {
  readonly page: Page;
  /** The address of the home page. */
  readonly site: string;
  /** The bytes that the host has sent so far. Only a device with a `network` counts them. */
  downloadedBytes(): number;
};

/** Each step has its own limit, but a frozen page never reports that it has passed. */
const visitLimitMs = 180_000;

/** Opens an empty tab for a visit to a site. Each visit has a new profile, so nothing is cached. */
export async function inNewProfile<Result extends object>(
  browser: Browser,
  place: string,
  device: Device,
  visit: (tab: Tab) => Promise<Result>,
): Promise<Result> {
  const context = await browser.newContext(device.screen);
  const host = await hostOf(place);
  const proxy = device.network && (await behindNetwork(host.url, device.network));
  try {
    const page = await context.newPage();
    const session = await context.newCDPSession(page);
    await session.send("Emulation.setCPUThrottlingRate", { rate: device.slowdown });
    const visited = visit({
      page,
      site: (proxy ?? host).url,
      downloadedBytes: () => proxy?.downloadedBytes() ?? NaN,
    });
    const result = await Promise.race([visited, sleep(visitLimitMs, null, { ref: false })]);
    if (result === null) throw new Error(`The visit did not end within ${visitLimitMs / 1000} s.`);
    return result;
  } finally {
    proxy?.close();
    await Promise.all([context.close(), host.close()]); // an open host would keep the process alive
  }
}
