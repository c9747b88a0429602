/** Published results about queues and overload, and the computations that check them. */
import { claim, type Claim } from "lightcone/protocols/claims";
import { goodput, meanOf } from "lightcone/protocols/profile-call";
import { draw, log, stream } from "lightcone/simulation";

type Chance = () => number;

function chanceFrom(seed: number): Chance {
  const source = stream(seed, "overload");
  let drawn = 0;
  return () => draw(source, drawn++);
}

const exponential = (mean: number, chance: Chance) => -mean * log(1 - chance());

/** A service time with a mean of 10 ms. */
function serviceMs(service: string, chance: Chance): number {
  if (service === "constant") return 10;
  if (service === "exponential") return exponential(10, chance);
  if (service === "rarely slow") return chance() < 0.01 ? 505 : 5;
  throw new Error(`There is no service "${service}": choose constant, exponential or rarely slow.`);
}

type Queues = { service: string; load: number; servers: number; items: number; seed: number };

/** The mean latency if each request joins the queue of one random server, or of two, and takes the first answer. */
function meanLatencyMs({ service, load, servers, items, seed }: Queues, copies: 1 | 2): number {
  const chance = chanceFrom(seed);
  const freeAt = new Float64Array(servers);
  let now = 0;
  let sum = 0;
  const finish = (server: number) =>
    (freeAt[server] = Math.max(now, freeAt[server]!) + serviceMs(service, chance));
  for (let i = 0; i < items; i++) {
    now += exponential(10 / (servers * load), chance);
    const first = Math.floor(servers * chance());
    const second = (first + 1 + Math.floor((servers - 1) * chance())) % servers;
    sum += Math.min(finish(first), copies === 2 ? finish(second) : Infinity) - now;
  }
  return sum / items;
}

export const claims: readonly Claim[] = [
  claim({
    id: "overload.variability",
    sentence:
      "At a utilization of 80% and a mean service time of 10 ms, the Pollaczek–Khinchine formula gives a mean latency of 30 ms for constant service times, 50 ms for exponential ones, and 525 ms if one request in a hundred takes 505 ms and the others take 5 ms.",
    source: {
      author: "Leonard Kleinrock",
      title: "Queueing Systems, volume 1: Theory",
      venue: "Wiley",
      year: 1975,
    },
    published: [
      { at: { service: "constant" }, figures: { "mean, ms": 30 } },
      { at: { service: "exponential" }, figures: { "mean, ms": 50 } },
      { at: { service: "rarely slow" }, figures: { "mean, ms": 525 } },
    ],
    tolerance: { grade: "G1", standardErrors: 4 },
    defaults: { service: "exponential", load: 0.8, runs: 10, items: 200_000, seed: 1 },
    compute({ runs, seed, ...queue }) {
      const means = Array.from({ length: runs }, (_, run) =>
        meanLatencyMs({ ...queue, servers: 1, seed: seed * 1_000 + run }, 1),
      );
      const value = means.reduce((sum, mean) => sum + mean, 0) / runs;
      const squares = means.reduce((sum, mean) => sum + (mean - value) * (mean - value), 0);
      return {
        figures: { "mean, ms": { value, standardError: Math.sqrt(squares / (runs - 1) / runs) } },
        checked: `${runs} runs of ${queue.items} requests`,
      };
    },
  }),

  claim({
    id: "overload.threads",
    sentence:
      "A service has 1,000 threads for 1,000 requests per second, which take 100 ms. If 5% of them wait for a timeout of 100 seconds, they would need 5,095 threads, and 80.4% of the requests are refused.",
    source: {
      author: "Betsy Beyer, Chris Jones, Jennifer Petoff and Niall Richard Murphy (editors)",
      title: "Site Reliability Engineering, chapter 22: Addressing cascading failures",
      venue: "O'Reilly",
      year: 2016,
    },
    published: [{ at: {}, figures: { refused: 0.804 } }],
    tolerance: { grade: "G1", absolute: 0.005 },
    defaults: {
      threads: 1_000,
      normalMs: 100,
      stuckShare: 0.05,
      timeoutMs: 100_000,
      items: 10_000_000,
      seed: 1,
    },
    compute({ threads, normalMs, stuckShare, timeoutMs, items, seed }) {
      const chance = chanceFrom(seed);
      // One request arrives in each millisecond. This ring counts the threads that become free in the coming ones.
      const freed = new Uint32Array(Math.max(normalMs, timeoutMs) + 1);
      let busy = 0;
      let refused = 0;
      for (let now = 0; now < items; now++) {
        busy -= freed[now % freed.length]!;
        freed[now % freed.length] = 0;
        if (busy >= threads) refused++;
        else {
          busy++;
          freed[(now + (chance() < stuckShare ? timeoutMs : normalMs)) % freed.length]!++;
        }
      }
      return { figures: { refused: { value: refused / items } }, checked: `${items} requests` };
    },
  }),

  claim({
    id: "overload.recovery",
    sentence:
      "A database can answer 300 requests per second and receives 280. Clients retry once. After an outage of ten seconds, it recovers only if the demand falls below 150. Our run has the same utilizations, at a third of these rates.",
    source: {
      author: "Nathan Bronson, Abutalib Aghayev, Aleksey Charapko and Timothy Zhu",
      title: "Metastable failures in distributed systems",
      venue: "Hot Topics in Operating Systems (HotOS)",
      year: 2021,
    },
    published: [280, 160, 140].map((demand) => ({
      at: { demand },
      figures: { recovers: demand < 150 ? 1 : 0 },
    })),
    tolerance: { grade: "G0" },
    defaults: { capacity: 300, before: 280, demand: 280, tries: 2, seed: 1 },
    compute({ capacity, before, demand, tries, seed }) {
      const load = demand / capacity;
      const phases = [
        { seconds: 10, load: before / capacity, isUp: false },
        { seconds: 890, load },
      ];
      const good = goodput(phases, { tries, budget: null, dropsExpired: false }, seed);
      return {
        figures: { recovers: { value: meanOf(good, 800, 900) > 0.9 * load ? 1 : 0 } },
        checked: "one run of 15 minutes",
      };
    },
  }),

  claim({
    id: "overload.copies",
    sentence:
      "Sending every request to two servers reduces the mean latency below a utilization of 33% if service times are exponential.",
    source: {
      author:
        "Ashish Vulimiri, P. Brighten Godfrey, Radhika Mittal, Justine Sherry, Sylvia Ratnasamy and Scott Shenker",
      title: "Low latency via redundancy",
      venue: "CoNEXT",
      year: 2013,
    },
    published: [{ at: { service: "exponential" }, figures: { threshold: 0.333 } }],
    tolerance: { grade: "G1", absolute: 0.01 },
    defaults: { service: "exponential", servers: 100, items: 100_000, seed: 1 },
    compute(parameters) {
      let helps = 0;
      let hurts = 0.5;
      for (let step = 0; step < 8; step++) {
        const queues = { ...parameters, load: (helps + hurts) / 2 };
        if (meanLatencyMs(queues, 2) < meanLatencyMs(queues, 1)) helps = queues.load;
        else hurts = queues.load;
      }
      return {
        figures: { threshold: { value: (helps + hurts) / 2 } },
        checked: `a bisection with ${parameters.items} requests to ${parameters.servers} servers at each load`,
      };
    },
  }),
];
