/** A proxy that cuts or holds downloads. Unlike Playwright's routes, it leaves the browser's cache and service workers alone. */
import { once } from "node:events";
import { get, type IncomingMessage, type ServerResponse } from "node:http";
import { buffer } from "node:stream/consumers";
import { Course, expect, saveData, test as base } from "./course.ts";
import { anyScript } from "./hold-back.ts";
import { openProxy } from "./proxy.ts";

/** A pattern for the address, or a word in the code of a script. */
export type Files = RegExp | string;

export type Fault = {
  /** The addresses of the requests that the fault has met. */
  readonly hits: readonly string[];
  /** Lets new requests pass. Those that hang go on hanging. */
  end(): void;
  /** Also lets the hanging downloads arrive. */
  release(): void;
};

export type BadNetwork = Awaited<ReturnType<typeof openBadNetwork>>;

type Rule = { readonly files: Files; meet(url: string, response: ServerResponse, rest: Buffer): void };

const matches = (files: Files, url: string, body: Buffer) =>
  typeof files === "string" ? anyScript.test(url) && body.includes(files) : files.test(url);

/** A fault lasts until the test ends it, because browsers and bundlers repeat some requests by themselves. */
export async function openBadNetwork(siteUrl: string) {
  const site = new URL(siteUrl);
  const rules = new Set<Rule>();

  async function forward({ url = "/", headers }: IncomingMessage, response: ServerResponse) {
    if (anyScript.test(url)) delete headers.range; // the rest of a cut script may lack its word
    const request = get(site.origin + url, {
      headers: { ...headers, host: site.host, "accept-encoding": "identity" },
    });
    const [answer] = (await once(request, "response")) as [IncomingMessage];
    const body = await buffer(answer);
    response.writeHead(answer.statusCode!, answer.headers);
    const rule = [...rules].find(({ files }) => matches(files, url, body));
    if (rule === undefined) return void response.end(body);
    const half = Math.floor(body.length / 2);
    response.write(body.subarray(0, half), () => rule.meet(url, response, body.subarray(half)));
  }

  function fault(kind: "cut" | "hang", files: Files): Fault {
    const hits: string[] = [];
    const held: (() => void)[] = [];
    const rule: Rule = {
      files,
      meet(url, response, rest) {
        hits.push(url);
        if (kind === "cut") response.destroy();
        else held.push(() => response.end(rest));
      },
    };
    rules.add(rule);
    const end = () => void rules.delete(rule);
    const release = () => {
      end();
      for (const finish of held.splice(0)) finish();
    };
    return { hits, end, release };
  }

  return {
    ...(await openProxy(site, forward)),
    /** Breaks the connection in the middle of these files. */
    cut: (files: Files) => fault("cut", files),
    /** Sends half of these files, and then nothing. */
    hang: (files: Files) => fault("hang", files),
  };
}

/** In these tests, `course` is behind `network`, and the browser may report failed requests. */
export const test = base.extend<{ readonly network: BadNetwork }>({
  network: async ({ site }, use) => {
    const network = await openBadNetwork(site.url);
    await use(network);
    network.close();
  },

  course: async ({ page, network, isLight }, use) => {
    if (isLight) await page.addInitScript(saveData);
    const course = new Course(page, network.url);
    await use(course);
    const others = course.messages.filter((message) => !message.includes("net::ERR_"));
    expect(others, "errors and warnings of the browser").toEqual([]);
  },
});
