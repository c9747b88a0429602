import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { Locator } from "@playwright/test";
import { Cell, expect, test as base } from "./course.ts";

/** Another site, which embeds parts of the course. The course is at `localhost`, so browsers treat this one as a stranger. */
export type OtherSite = {
  /** Opens a page with the given content. At `localhost`, it has another origin but shares the course's storage with its frames. */
  open(html: string, host?: "127.0.0.1" | "localhost"): Promise<void>;
};

export const test = base.extend<{ readonly otherSite: OtherSite }>({
  otherSite: async ({ page }, use) => {
    let body = "";
    const server = createServer((_request, response) => {
      const head =
        '<!doctype html><html lang="en"><title>Another site</title><link rel="icon" href="data:,">';
      response.writeHead(200, { "Content-Type": "text/html; charset=utf-8" }).end(head + body);
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    await use({
      async open(html, host = "127.0.0.1") {
        body = html;
        await page.goto(`http://${host}:${(server.address() as AddressInfo).port}/`);
      },
    });
    server.close();
    server.closeAllConnections();
  },
});

/** Runs in every document. In frames, each kind of storage throws, as it does if a browser blocks it for other sites. */
export function blockStorageInFrames(): void {
  if (window === top) return;
  const get = () => {
    throw new DOMException("Access is denied for this document.", "SecurityError");
  };
  for (const name of ["localStorage", "sessionStorage", "indexedDB", "caches", "BroadcastChannel"])
    Object.defineProperty(window, name, { get });
  for (const name of ["serviceWorker", "storage", "locks"]) Object.defineProperty(navigator, name, { get });
}

/**
 * Uses the keyboard. After a change, the outer page resizes the frame and may scroll. Playwright sees only movements inside
 * the frame, so a click could miss.
 */
export async function pressInFrame(control: Locator): Promise<void> {
  await expect(control).toBeEnabled();
  await control.press("Enter");
}

export class FramedCell extends Cell {
  override activate(control: Locator): Promise<void> {
    return pressInFrame(control);
  }
}
