// @module-tag deep
/** The code of the lab `shop` is ordinary code: on real servers, its customers fare as they do in the simulator. */
import { once } from "node:events";
import { createServer } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { openCourse } from "@lightcone/mdx/load";
import { expect, onTestFinished, test, vi } from "vitest";
import { locateCompiled } from "../course/locate.ts";
import { course as builtIn } from "../course/folders.ts";
import { findLab } from "./find-lab.ts";
import { openStageJudge } from "./stage-judge.ts";

const course = openCourse(builtIn);
const load = (file: string) => import(join(builtIn, "labs/shop", file));

/** The outcomes of the starter and of the solution. With an odd seed a dead host fails calls, and otherwise it is silent. */
async function simulated(day, seed: number) {
  const { lab } = await findLab([course], "shop");
  const probe = `import { simulate } from "lightcone/simulation";
    import { optionsOf, protocolOf } from "./checks/shop.ts";
    const day = ${JSON.stringify(day)};
    export const checks = (answer) => ({
      facts() {
        const { nodes } = simulate(protocolOf(answer, day, ""), { ...optionsOf(day), seed: ${seed} }).end;
        return JSON.stringify(Object.fromEntries(nodes.map(({ id, state }) => [id, state])));
      },
    });`;
  const tests = { ...lab.tests, files: { ...lab.tests.files, "probe.ts": probe } };
  const { judge, end } = await openStageJudge(
    { ...lab, tests },
    { course, locate: locateCompiled, stallSeconds: 120 },
  );
  onTestFinished(end);
  const outcomes = [lab.start, lab.solutions[0]].map(async ({ text: answer }) => {
    const { judgment } = await judge({ answer }, { ...lab.stages[0], checks: "probe.ts" }, {});
    return outcomeOf(JSON.parse(judgment.findings[0].says));
  });
  return Promise.all(outcomes);
}

const outcomeOf = ({ Ann, bank }) => `${Ann.screen}, ${bank?.taken ?? "nothing"} taken`;

/** Starts a server on the loopback interface, and returns its port. */
async function listen(listener): Promise<number> {
  const server = createServer(listener).listen(0, "127.0.0.1");
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, "listening");
  return server.address().port;
}

/** Timeouts expire only when a message is lost, the earliest first, so a busy machine cannot cause one. */
function controlTimeouts() {
  const pending = new Map<AbortSignal, { atMs: number; controller: AbortController }>();
  let nowMs = 0;
  const spy = vi.spyOn(AbortSignal, "timeout").mockImplementation((ms) => {
    const controller = new AbortController();
    pending.set(controller.signal, { atMs: nowMs + ms, controller });
    return controller.signal;
  });
  onTestFinished(() => spy.mockRestore());
  return {
    forget: (signal: AbortSignal) => pending.delete(signal),
    expireNext() {
      const [{ atMs, controller }] = [...pending.values()].sort((a, b) => a.atMs - b.atMs);
      nowMs = atMs;
      controller.abort(new DOMException("The call timed out.", "TimeoutError"));
    },
  };
}

function serve(host: string, handler, { losses = [] }, onLoss: () => void) {
  let answers = 0;
  return listen(async (incoming, outgoing) => {
    const { url, method, headers } = incoming;
    const request = new Request(`http://${host}${url}`, {
      method,
      headers,
      body: (await text(incoming)) || null,
    });
    const response = await Promise.resolve(handler(request)).catch(() => new Response("", { status: 500 }));
    answers += 1;
    if (losses.some(({ from, nth }) => from === host && nth === answers)) return onLoss();
    outgoing.writeHead(response.status, Object.fromEntries(response.headers)).end(await response.text());
  });
}

const realFetch = fetch;

/** Replaces the lookup of names: each host is a port of this test. */
function resolveHosts(ports: ReadonlyMap<string, number>, onSettled: (signal: AbortSignal) => void) {
  vi.stubGlobal("fetch", (url, options) => {
    const { hostname, pathname, search } = new URL(url);
    if (!ports.has(hostname)) throw new Error(`There is no host ${hostname}.`);
    return realFetch(`http://127.0.0.1:${ports.get(hostname)}${pathname}${search}`, options).finally(() =>
      onSettled(options.signal),
    );
  });
  onTestFinished(() => void vi.unstubAllGlobals());
}

async function real(file: string, day, seed: number) {
  const services = { ...(await load("checks/services.ts")).servicesOf(day), shop: (await load(file)).shop };
  const { forget, expireNext } = controlTimeouts();
  const facts = {};
  const ports = new Map<string, number>();
  for (const host of ["shop", "catalog1", "catalog2", "stock", "bank", "directory"]) {
    const report = (news) => Object.assign((facts[host] ??= {}), news);
    ports.set(
      host,
      await serve(host, services[host.replace(/\d/, "")]({ self: host, report }), day, expireNext),
    );
  }
  if (day.moves)
    ports.set(
      "catalog1",
      await listen(({ socket }) => (seed % 2 === 1 ? socket.resetAndDestroy() : expireNext())),
    );
  resolveHosts(ports, forget);
  const Ann = await new Promise((resolve) => {
    services.Ann({ self: "Ann", report: (news) => news.screen !== "waiting" && resolve(news) });
  });
  return outcomeOf({ ...facts, Ann });
}

const products = [{ id: "lamp-1", cents: 1_999 }];
const visits = [{ kind: "checkout", who: "Ann", atMs: 100, order: "order-1", items: products, total: 1_999 }];
const moves = [{ atMs: 1, host: "catalog2" }];
const served = "receipt-1, $19.99 taken";

test.each([
  ["a healthy network", {}, 1, served],
  [
    "a lost answer of the bank",
    { losses: [{ from: "bank", to: "shop", nth: 1 }] },
    1,
    "no answer, $19.99 taken",
  ],
  ["a dead host that fails calls", { moves }, 1, "try again later, nothing taken"],
  ["a dead host that is silent", { moves }, 2, "no answer, nothing taken"],
  ["status 429", { waitSeconds: [1] }, 1, "card declined, nothing taken"],
])("Node and the simulator agree about %s", async (_, trouble, seed, ofStarter) => {
  const day = { products, visits, ...trouble };
  expect(await real("start.ts", day, seed)).toBe(ofStarter);
  expect(await real("solution.ts", day, seed)).toBe(served);
  expect(await simulated(day, seed)).toEqual([ofStarter, served]);
});
