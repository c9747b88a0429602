import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { installedEngines } from "./index.ts";
import { startWebKit } from "./webkit.ts";

/** Starts a server that answers every request with an empty page of this title. Returns its port. */
async function serve(title: string): Promise<number> {
  const server = createServer((_, response) =>
    response.setHeader("Content-Type", "text/html").end(`<title>${title}</title>`),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

// This test has a condition because WebKit may be missing.
test.runIf(installedEngines().includes("webkit"))(
  "WebKit reaches its own hosts directly, and asks the proxy for any other",
  { tags: "deep" },
  async () => {
    const port = await serve("direct");
    const driver = await startWebKit(await serve("proxy"));
    onTestFinished(() => driver.close());
    const titles: Record<string, string> = {};
    for (const host of ["127.0.0.1", "localhost", "127.0.0.2"]) {
      await driver.open(`http://${host}:${port}/`);
      titles[host] = await driver.evaluate(() => document.title);
    }
    expect(titles).toEqual({ "127.0.0.1": "direct", localhost: "direct", "127.0.0.2": "proxy" });
  },
);
