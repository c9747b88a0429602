import { fails, judge } from "lightcone/checkers/judge";
import { defineServices, type Service } from "lightcone/services";
import { simulate } from "lightcone/simulation";

type _Condition = "healthy" | "slow" | "broken";
const _names = ["A", "B", "C"];

/** Sends a request every 20 ms, but until `quietMs` only three in ten seconds. Those between `fromMs` and `toMs` are counted. */
function _play(
  conditionOf: (server: string, timeMs: number) => _Condition,
  fromMs = 0,
  toMs = 3000,
  quietMs = 0,
) {
  const server: Service = ({ self, report }) => {
    let requests = 0;
    return async ({ url }) => {
      const role = conditionOf(self, performance.now());
      if (performance.now() >= fromMs) requests++;
      report({ role, requests });
      const { pathname } = new URL(url);
      if (role === "broken") return new Response(`Disk full for ${pathname}`, { status: 503 });
      await sleep(role === "slow" ? 450 : 100);
      return new Response(`A page for ${pathname}`);
    };
  };
  const client: Service = async ({ report }) => {
    const forward = balancer([..._names]);
    let succeeded = 0;
    let returned = 0;
    /** Counts the responses that are a server's own answer to this very request. */
    async function ask(counts: boolean) {
      const path = `/page/${Math.floor(performance.now())}`;
      const response = await forward(path);
      const expected = `${response.status === 503 ? "Disk full" : "A page"} for ${path}`;
      if (counts && !response.bodyUsed && (await response.text()) === expected)
        report({ returned: ++returned });
      return response;
    }
    while (performance.now() < toMs) {
      const counts = performance.now() >= fromMs;
      void succeeds(() => ask(counts)).then((isOk) => isOk && counts && report({ succeeded: ++succeeded }));
      const endsBurst = performance.now() < quietMs && performance.now() % 10_000 >= 40;
      await sleep(endsBurst ? 10_000 - (performance.now() % 10_000) : 20);
    }
  };
  const run = simulate(
    defineServices(
      { node: (context) => (context.self === "balancer" ? client : server)(context) },
      {
        startDate: "2025-01-15",
        view: ({ role = null, requests = 0, succeeded = 0 }, { self }) =>
          self === "balancer" ? { succeeded } : { role, requests },
      },
    ),
    {
      nodes: ["balancer", ..._names],
      model: dataCenter,
      until: { timeMs: toMs + 600, events: 40_000 + quietMs / 5 },
    },
  ).drawn({
    label: ({ type, status }) => (type === "Call" ? "request" : status === 503 ? "disk full" : "a page"),
    narrate({ node, message, sent: [first], state }) {
      if (first?.message.type === "Call") return `The balancer sends a request to ${first.to}.`;
      return (
        message?.type === "Call" &&
        `A request reaches ${node}, which ${state.role === "broken" ? "answers at once with an error" : "starts to work on it"}.`
      );
    },
  });
  const [front, ...servers] = run.worldAt(run.metrics.events - 1).nodes.map(({ state }) => state!);
  const counts = servers.map(({ requests = 0 }) => Number(requests));
  const total = (toMs - fromMs) / 20;
  return {
    run,
    total,
    succeeded: Number(front!.succeeded ?? 0),
    returned: Number(front!.returned ?? 0),
    received: counts.reduce((sum, count) => sum + count),
    percentAt: (name: string) => (100 * counts[_names.indexOf(name)]!) / total,
  };
}

type _Played = ReturnType<typeof _play>;

/** The arrival of the last request at any server. */
function _lastRequest({ run: { trace } }: _Played) {
  let event = trace.length - 1;
  while (event > 0 && (trace.happening(event) !== "message" || trace.events.node.at(event) === 0)) event--;
  return event;
}

const _gets = (played: _Played, name: string, which: string, reason: string, share: string) =>
  fails(
    `${name} ${which}, yet it gets ${Math.round(played.percentAt(name))}% of the requests. It should get ${share}.`,
    {
      shows: played.run,
      event: _lastRequest(played),
      reason,
    },
  );

function _sentOnce({ run, received, returned, total }: _Played) {
  const sentence = `The balancer got ${total} requests, but the servers got ${received}. Each must go to exactly one server.`;
  if (received !== total) return fails(sentence, { shows: run, reason: received > total ? "more" : "fewer" });
  const changed = `Only ${returned} of ${total} callers get the response that a server gave to their request.`;
  return returned === total || fails(changed, { shows: run, reason: "other response" });
}

function _allServe(played: _Played, which: string) {
  const { run, succeeded, total } = played;
  const starved = _names.find((name) => played.percentAt(name) < 20);
  if (starved) return _gets(played, starved, which, "starved", "at least 20%");
  if (succeeded < total)
    return fails(`Only ${succeeded} of ${total} requests succeed, although all servers are healthy.`, {
      shows: run,
    });
  return _sentOnce(played);
}

/** Lets each server in turn be the one with this condition. */
function _eachGets(condition: _Condition, share: string, isAllowed: (percent: number) => boolean) {
  for (const odd of _names) {
    const played = _play((name) => (name === odd ? condition : "healthy"));
    if (!isAllowed(played.percentAt(odd))) return _gets(played, odd, `is ${condition}`, "too many", share);
    const once = _sentOnce(played);
    if (once !== true) return once;
  }
  return true;
}

type _Outage = { endMs: number; words: string; pauseMs?: number; watchMs?: number; quietMs?: number };

const _short = { endMs: 1000, watchMs: 2000, words: "an outage of one second" };
const _long = { endMs: 18_000, words: "an outage of 18 seconds" };
/** It ends just after the traffic has returned, when the balancer's last error is fresh. */
const _longest = { endMs: 1_200_200, quietMs: 1_200_000, words: "an outage of 20 minutes" };
const _repeated = { endMs: 10_000, pauseMs: 500, words: "five outages" };

function _recovers(broken: readonly string[], outages: readonly _Outage[]) {
  for (const { endMs, pauseMs = 0, watchMs = 3000, quietMs = 0, words } of outages) {
    const isOut = (timeMs: number) => timeMs < endMs && timeMs % 2000 >= pauseMs;
    const conditionOf = (name: string, timeMs: number) =>
      broken.includes(name) && isOut(timeMs) ? "broken" : "healthy";
    const result = _allServe(
      _play(conditionOf, endMs + 3000, endMs + 3000 + watchMs, quietMs),
      `is healthy three seconds after ${words}`,
    );
    if (result !== true) return result;
  }
  return true;
}

/** The balancer gets two seconds to notice that A, which has recovered from an outage, is broken again. */
function _noticesRelapse() {
  const isOut = (timeMs: number) => timeMs < 1000 || timeMs >= 5000;
  const played = _play(
    (name, timeMs) => (name === "A" && isOut(timeMs) ? "broken" : "healthy"),
    7000,
    10_000,
  );
  if (played.percentAt("A") <= 15) return _sentOnce(played);
  return _gets(played, "A", "has been broken again for two seconds", "relapse", "at most 15%");
}

/** A and C stay broken, and B is healthy from `sinceMs` on. */
function _prefersTheHealthy(sinceMs: number, graceMs: number) {
  const played = _play(
    (name, timeMs) => (name === "B" && timeMs >= sinceMs ? "healthy" : "broken"),
    sinceMs + graceMs,
    sinceMs + graceMs + 3000,
  );
  const favorite = ["A", "C"].find((name) => played.percentAt(name) > 15);
  if (favorite) return _gets(played, favorite, "is one of two broken servers", "two broken", "at most 15%");
  return _sentOnce(played);
}

function _survivesSeveral() {
  const fromTheStart = _prefersTheHealthy(0, 2000);
  if (fromTheStart !== true) return fromTheStart;
  const afterAnOutage = _prefersTheHealthy(10_000, 3000);
  return afterAnOutage === true ? _sentOnce(_play(() => "broken")) : afterAnOutage;
}

judge({
  "healthy servers share the requests, and all of them succeed": () =>
    _allServe(
      _play(() => "healthy"),
      "is healthy",
    ),

  "a very slow server gets less than 25% of the requests": () =>
    _eachGets("slow", "less than 25%", (percent) => percent < 25),

  "a server that fails at once gets at most 15% of the requests, and its errors go straight to the caller":
    () => _eachGets("broken", "at most 15%", (percent) => percent <= 15),

  "a server gets its share again three seconds after an outage of up to 20 minutes": () =>
    _recovers(["C"], [_short, _long, _longest]),

  "the service recovers after all servers were broken": () =>
    _recovers(_names, [_short, _repeated, _longest]),
  "a server that breaks a second time gets at most 15% again": _noticesRelapse,
  "the rules hold while several servers are broken": _survivesSeveral,
  "a server that was slow gets its share again": () =>
    _allServe(
      _play((name, timeMs) => (name === "A" && timeMs < 2000 ? "slow" : "healthy"), 5000, 8000),
      "has been fast again for three seconds",
    ),
});
