/** Calls the public functions with missing, misspelled and wrongly typed options, as a program in JavaScript can. */
import { join } from "node:path";
import { entryPoints } from "@lightcone/cli/entry-points";
import { expect, onTestFinished, test, vi } from "vitest";
import { root } from "../places.mjs";

const sources = new Map(entryPoints().map(({ name, source }) => [name, join(root, source)]));
const load = (entry: string) => import(sources.get(entry));

const sim = await load("simulation");
const { register } = await load("checkers");
const { raft, standardRules: raftRules } = await load("protocols/raft");
const paxos = await load("protocols/paxos");
const protocol = (await load("protocols/ping")).ping();
const model = sim.steady({ latencyMs: 10, loss: 0, failures: sim.crashRecovery({ f: 1 }) });
const system = { nodes: 2, model };
const setting = { ...system, until: { timeMs: 300 } };
const run = sim.simulate(protocol, setting);
const yes = () => true;
const attempt = { protocol: () => protocol, decision: () => null };
const handlers = { name: "idle", init: () => [0], onMessage: {}, onTimer: {} };
const service = { specification: register, seeds: 1 };
const clients = { clients: 1, operations: 1, mix: [{ operation: 1 }] };
const exported = { module: "./absent.ts", name: "pings" };

/** Each `call` gets the function and the options, and uses the result as far as a mistake needs to show. */
const first = (make, options) => make(options);
const after =
  (...before) =>
  (make, options) =>
    make(...before, options);
const inside =
  (key, outer, ...before) =>
  (make, options) =>
    make(...before, { ...outer, [key]: options });
const asFault =
  (...before) =>
  (make, options) =>
    sim.simulate(protocol, { ...setting, faults: [make(...before, options)] });
const asWorkload = (make, options) => sim.simulate(protocol, { ...setting, workload: make(options) });

function asServices(make, options) {
  vi.stubGlobal("fetch", undefined); // as in a cell, where a service needs no file
  onTestFinished(() => void vi.unstubAllGlobals());
  return make({ shop: yes }, options);
}

/** For each entry point: the names of functions, how to call them, their required options, and optional ones. */
const table = {
  simulation: [
    ["constant", first, { ms: 1 }],
    ["uniform", first, { betweenMs: [1, 2] }],
    ["exponential", first, { meanMs: 1 }],
    ["logNormal", first, { medianMs: 1, sigma: 1 }],
    ["pareto", first, { scaleMs: 1, alpha: 1 }],
    ["empirical", first, { samplesMs: [1] }],
    ["mixture", (make, part) => make([part]), { weight: 1, latency: model.links.latency }],
    ["synchronous safeRoundMs", first, { deltaMs: 1 }, { phiMs: 1 }],
    ["asynchronous", first, {}, { medianMs: 1, fairMs: 100 }],
    ["partiallySynchronous", first, { gstMs: 1, deltaMs: 1 }, { beforeGst: "lost", of: "both" }],
    ["unknownBounds", first, { deltaMs: [1, 2] }, { phiMs: 1 }],
    ["crashStop crashRecovery byzantine authenticatedByzantine", first, { f: 1 }],
    ["omission", first, { f: 1 }, { of: "sends" }],
    ["lossy", first, { probability: 0.1 }],
    ["links", first, {}, { loss: 0.1, duplication: 0.1, fifo: true, checksum: false }],
    ["links", inside("bandwidth", {}), { bytesPerMs: 1, queueBytes: 1 }],
    ["offsetClocks", first, { withinMs: 1 }],
    ["drifting", first, { rho: 0.1 }, { offsetMs: 1 }],
    ["stepping", first, { errorMs: 1, everyMs: 1 }, { rho: 0.1 }],
    ["ntp", first, {}, { errorMs: 1, everyMs: 1, rho: 0.1 }],
    ["trueTime", first, {}, { baseMs: 1, driftPpm: 1, pollMs: 1 }],
    ["durable torn", first, {}, { write: { afterMs: 1 }, corruptible: ["log"] }],
    ["tree", first, { branching: 2 }],
    [
      "systemModel",
      first,
      { timing: model.timing },
      {
        failures: model.failures,
        links: model.links,
        clocks: sim.ntp(),
        storage: sim.torn(),
        topology: sim.ring,
      },
    ],
    ["steady", first, { latencyMs: 1 }, { loss: 0, fifo: true, failures: model.failures }],
    ["crash", asFault("A"), { atMs: 1 }, { disk: "synced" }],
    ["restart", asFault("A"), { atMs: 1 }],
    ["pause", asFault("A"), { atMs: 1, forMs: 1 }],
    ["omit", asFault("A"), { atMs: 1 }, { forMs: 1, of: "sends", probability: 0.5 }],
    ["skew", asFault("A"), { atMs: 1, byMs: 1 }, { outsideModel: true }],
    ["corruptDisk", asFault("A"), { atMs: 1, field: "log" }, { outsideModel: true }],
    ["isolate lieAboutSync", asFault("A"), { atMs: 1 }, { forMs: 1 }],
    ["partition", asFault({ isolate: "A" }), { atMs: 1 }, { forMs: 1 }],
    ["clog", asFault("A", "B"), { atMs: 1 }, { forMs: 1 }],
    ["heal", asFault(), { atMs: 1 }, { between: ["A", "B"] }],
    ["drop corrupt", after("A", "B"), { nth: 1 }],
    ["delay", after("A", "B"), { nth: 1, forMs: 1 }],
    ["duplicate", after("A", "B"), { nth: 1 }, { againAfterMs: 1 }],
    ["randomFaults", first, { ...system, seed: 1, count: 1, withinMs: 1 }],
    ["chaosThenCalm", first, { ...system, seed: 1, count: 1, calmAtMs: 1 }],
    ["harshFaults", first, { ...system, seed: 1, calmAtMs: 1 }, { targets: ["A"] }],
    ["closedLoop", asWorkload, clients, { think: { afterMs: 1 }, retries: 1, timeoutMs: 1 }],
    [
      "closedLoop",
      (make, part) => asWorkload(make, { ...clients, mix: [{ operation: 1, ...part }] }),
      {},
      { weight: 1 },
    ],
    ["openLoop", asWorkload, { ...clients, every: { afterMs: 1 } }],
    ["cleverClients", asWorkload, { clients: 1, protocol }],
    ["scripted", after([]), {}, { patienceMs: 1, retries: 1, inTurn: true }],
    ["scripted", (make, line) => make([line]), { client: "Ann", atMs: 1, at: "A" }],
    [
      "defineProtocol defineRole",
      (make, options) => make({ ...handlers, ...options }),
      {},
      { always: {}, eventually: {}, monitors: {} },
    ],
    [
      "defineProtocol",
      (make, goal) => sim.simulate(make({ ...handlers, eventually: { goal } }), setting),
      { withinMs: 1, holds: yes },
      { afterMs: 1 },
    ],
    ["inRounds", after({}), { roundMs: 1 }, { lateMs: {}, byClock: true }],
    [
      "simulate",
      after(protocol),
      system,
      {
        faults: [],
        byzantine: {},
        versions: {},
        workload: sim.scripted([]),
        requests: [],
        seed: 1,
        until: {},
        trace: true,
      },
    ],
    ["simulate", inside("until", system, protocol), {}, { timeMs: 1, events: 1 }],
    [
      "sweep",
      after(protocol, setting),
      { from: 1, count: 1 },
      { vary: yes, measure: yes, holds: { yes }, onProgress: yes },
    ],
    ["fork", after(run), { at: 0, edits: [] }, { model }],
    ["replay", after(run), {}, { seed: 2, faults: [] }],
  ],
  services: [
    ["defineServices", asServices, {}, { entry: "shop", always: {}, eventually: {} }],
    [
      "simulateServices",
      asServices,
      {},
      {
        requests: [],
        latencyMs: 1,
        bytesPerMs: 1,
        faults: [],
        patienceMs: 1,
        untilMs: 1,
        seed: 1,
        view: yes,
      },
    ],
  ],
  checkers: [
    [
      "explore",
      after(handlers),
      system,
      { bounds: {}, limits: {}, liveness: true, byzantine: {}, onProgress: yes },
    ],
    ["explore", inside("bounds", system, handlers), {}, { crashes: 1, within: yes }],
    ["explore", inside("limits", system, handlers), {}, { states: 1, depth: 1 }],
    [
      "explore",
      (make, options) => make({ initial: [0], next: () => [], ...options }),
      {},
      { always: {}, eventually: {}, fair: yes },
    ],
    ["shareExploration", after(handlers), system, { liveness: true }],
    ["byExploration", (make, options) => make(options)(handlers), system],
    ["bySweep", after(setting), { count: 1 }, { vary: yes, judge: yes, shrinkLimit: 1 }],
    [
      "checkMutants",
      (make, options) => make({ base: 1, ...options }),
      { mutants: { other: 2 }, suite: [yes] },
    ],
    ["shrink", after(run, yes), {}, { limit: 1, claims: yes, keep: "cluster" }],
    ["checkLinearizability", after(register, []), {}, { limit: {} }],
    ["checkLinearizability", inside("limit", {}, register, []), {}, { configurations: 1, megabytes: 1 }],
    ["classify", after([]), {}, { specification: register, limit: {} }],
    ["historyOf", (make, times) => make([{ client: "Ann", operation: 1, ...times }]), { from: 1, to: 2 }],
    ["readHistory", after(""), {}, { failMeans: "not", nilMeans: "nothing", independent: true }],
  ],
  "checkers/examine": [
    [
      "examine",
      (make, options) => Promise.reject(new sim.Mistake(make("", options).reason)),
      {},
      { level: "serializable", total: 1, allowsNegativeBalances: true },
    ],
  ],
  "checkers/transactions": [
    ["checkTransactions", after([]), {}, { total: 1, allowsNegativeBalances: true, limit: {} }],
  ],
  "checkers/impossibility": [
    ["cap", after(protocol), {}, { nodes: 2, withinMs: 1, specification: register }],
    ["clockShift", after({ protocol, correctionMs: yes }), {}, { nodes: 2, claimMs: 1 }],
    ["flp", after(attempt), {}, { nodes: 2, steps: 1, adversary: {} }],
    ["flp", inside("adversary", {}, attempt), {}, { crashes: "never", timing: "asynchronous" }],
    ["hexagon twoGenerals", after(attempt), {}, { untilMs: 1 }],
    ["quorums", after(attempt), { nodes: 2, f: 1 }, { failures: "byzantine" }],
    ["tooFewRounds", after(attempt), { nodes: 3, f: 1 }, { states: 1 }],
    ["valencyGraph", after(attempt), { inputs: [0, 1] }, { most: 1 }],
  ],
  "checkers/judge": [
    ["judge", after({ yes }), {}, { stopAtFailure: true, seed: 1, memory: {} }],
    ["overInputs", after(yes, () => ({ args: [], expected: true })), {}, { count: 1 }],
    [
      "overFaults",
      first,
      { kinds: { none: () => [] }, withinMs: 1, longestMs: 1, run: () => run },
      { messages: 1, count: 1, check: yes },
    ],
    ["overSeeds", after(protocol, setting), { count: 1 }, { vary: yes, wrong: yes, stopAtFailure: true }],
    [
      "testService serviceChecks",
      after(protocol),
      { specification: register },
      { seeds: 1, scenarios: {}, invariants: {}, progress: true, wrong: yes, limit: {}, model },
    ],
    [
      "testService",
      (make, one) => make(protocol, { ...service, scenarios: { one } }),
      {},
      { faults: [], invariants: {}, seeds: 1 },
    ],
    ["stalled", after(run, "A waits."), { node: "A" }, { sinceMs: 1 }],
  ],
  node: [
    ["loadService", after(exported.module), {}, { export: "app", env: {}, quiet: true }],
    ["exploreOverCores", (make, options) => make({ module: exported.module, ...options }), { name: "pings" }],
    ["exploreOverCores", after(exported), {}, { onProgress: yes }],
    ["sweepOverCores", after(exported), { from: 1, count: 1 }],
    ["sweepOverCores", after(exported, { from: 1, count: 1 }), {}, { workers: 1, seedsAtATime: 1 }],
  ],
  // The compiler makes sure that the rules of a protocol cover all its options, so one or two are enough here.
  "protocols/abd": [
    ["abd", first, {}, { writesBack: true }],
    ["abdInDoubt", after({}), {}, { patienceMs: 1 }],
    ["readersAndWriters", first, {}, { writers: 1, thinkMs: [] }],
  ],
  "protocols/atomic-commit": [
    ["paxosCommit", first, {}, { isFaster: true, patienceMs: 1 }],
    ["twoPhaseCommit", first, {}, { patienceMs: 1, votes: [] }],
  ],
  "protocols/ben-or": [["benOr", first, {}, { f: 1, inputs: [] }]],
  "protocols/bitcoin": [
    ["withholdingMiner selfishMiner bitcoin", first, {}, { spacingMs: 1 }],
    ["doubleSpender", first, {}, { amount: 1 }],
  ],
  "protocols/cassandra": [
    ["adders", after({}), {}, { clients: 1 }],
    ["cassandra", first, {}, { replicationFactor: 1 }],
  ],
  "protocols/chandra-toueg": [
    ["anyDetector", first, {}, { whimMs: 1, inputs: [] }],
    ["chandraToueg", first, {}, { periodMs: 1, inputs: [] }],
  ],
  "protocols/chord": [["chord", first, {}, { bits: 1, lookups: [] }]],
  "protocols/clock-sync": [
    ["averaging", first, {}, { delayMs: 1 }],
    ["cristian", first, {}, { minMs: 1 }],
    ["networkTime", first, {}, { everyMs: 1, workMs: [] }],
  ],
  "protocols/crdt": [["replicated", after({}), {}, { everyMs: 1 }]],
  "protocols/dls": [["algorithm1 algorithm2 algorithm3", first, {}, { roundMs: 1 }]],
  "protocols/dolev-strong": [
    ["dolevStrong", first, {}, { f: 1 }],
    ["conspirator", first, {}, { phases: 1 }],
  ],
  "protocols/dynamo": [
    ["dynamo", first, {}, { N: 1, spare: [] }],
    ["shoppers", after({}), {}, { patienceMs: 1 }],
  ],
  "protocols/dynamodb": [["dynamodb", first, {}, { hasLogReplicas: true, heartbeatMs: 1 }]],
  "protocols/etcd": [["etcd", first, {}, { preVote: true, rho: 1 }]],
  "protocols/failure-detectors": [
    ["heartbeat", first, {}, { periodMs: 1, learn: yes }],
    ["nfdS", first, {}, { etaMs: 1 }],
    ["phiAccrual swim", first, {}, { periodMs: 1 }],
  ],
  "protocols/flood-set": [["earlyStopping floodSet optFloodSet", first, {}, { f: 1, inputs: [] }]],
  "protocols/gfs": [["recordAppend", after({}), {}, { retryMs: 1 }]],
  "protocols/gossip": [["rumorMongering", first, {}, { waitsForDisk: true, cycleMs: 1 }]],
  "protocols/kademlia": [["kademlia", first, {}, { bits: 1, lookups: [] }]],
  "protocols/leased-lock": [["leasedLock", first, {}, { isFenced: true, leaseMs: 1 }]],
  "protocols/logical-clocks": [
    ["hybrid", first, {}, { acts: 1 }],
    ["lamport vector", first, {}, { acts: 1 }],
  ],
  "protocols/look-aside": [["lookAside", first, {}, { isWarm: true, leaseMs: 1 }]],
  "protocols/map-reduce": [["mapReduce", after({}), {}, { backups: true, pingMs: 1 }]],
  "protocols/multi-paxos": [["multiPaxos", first, {}, { window: 1, members: [] }]],
  "protocols/mutual-exclusion": [["lamportExclusion ricartAgrawala", first, {}, { turns: 1 }]],
  "protocols/oral-messages": [
    ["oralMessages", first, {}, { m: 1 }],
    ["traitor", first, {}, { roundMs: 1 }],
  ],
  "protocols/paxos": [["singleDecree", first, {}, { headStartMs: 1 }]],
  "protocols/pbft": [
    ["pbftClients", first, {}, { operations: 1, operation: yes }],
    ["pbft", first, {}, { writesFirst: true, f: 1 }],
    ["traitor", after({}), {}, { window: 1 }],
  ],
  "protocols/ping": [["ping", first, {}, { periodMs: 1 }]],
  "protocols/profile-call": [["profileCall", first, {}, { isTied: true, deadlineMs: 1 }]],
  "protocols/raft": [["raft", first, {}, { preVote: true, heartbeatMs: 1 }]],
  "protocols/reliable-broadcast": [
    ["brachaBroadcast", first, {}, { f: 1 }],
    ["reliableBroadcast", first, {}, { sender: "A" }],
  ],
  "protocols/rga": [["rga", first, {}, { script: [] }]],
  "protocols/ring-election": [["changRoberts", first, {}, { againMs: 1, numbers: [] }]],
  "protocols/shop": [["shop", first, {}, { caches: true, visits: 1 }]],
  "protocols/slow-nodes": [["slowNodes", first, {}, { t: 1, inputs: [] }]],
  "protocols/snapshot": [["chandyLamport", first, {}, { tokens: 1 }]],
  "protocols/spanner": [
    ["transactions", first, {}, { operations: 1, mix: [] }],
    ["spanner", first, {}, { groups: 1, patienceMs: [] }],
  ],
  "protocols/stable-storage": [
    ["bank", after({}), {}, { payments: 1 }],
    ["election", first, {}, { writesFirst: true, patienceMs: 1 }],
  ],
  "protocols/tcp": [["tcp", first, {}, { mss: 1 }]],
  "protocols/transfer": [
    ["fileTransfer", first, {}, { againMs: 1, checks: [] }],
    ["hops", first, {}, { hopRetries: true, packets: 1 }],
    ["stopAndWait", first, {}, { durable: true, items: 1 }],
    ["workQueue", after({}), {}, { durable: true, jobs: 1 }],
    ["alternatingBit", first, {}, { items: 1 }],
  ],
  "protocols/two-generals": [
    ["payments", first, {}, { keyOf: yes }],
    ["twoGenerals", first, {}, { messengers: 1 }],
  ],
  "protocols/wars": [["partialQuorums", first, {}, { isFaultTolerant: true, r: 1 }]],
  "protocols/zab": [["zab", first, {}, { heartbeatMs: 1 }]],
  "protocols/zookeeper": [
    ["sessions", first, {}, { timeoutMs: 1 }],
    ["zookeeper", first, {}, { patienceMs: 1 }],
  ],
};

const rows = Object.entries(table).flatMap(([entry, lines]) =>
  lines.flatMap(([names, call, required, optional]) =>
    names.split(" ").map((name) => ({ entry, name, call, required, options: { ...required, ...optional } })),
  ),
);

const otherCase = (key: string) => (key === key.toUpperCase() ? key.toLowerCase() : key.toUpperCase());
const misspelled = (key: string) => (key.length < 3 ? otherCase(key) : key + key.at(-1));
const ofWrongType = (value: unknown) =>
  typeof value === "number" || typeof value === "boolean" ? "false" : 7;

test.each(rows)(
  "$name of $entry names a mistyped option",
  async ({ entry, name, call, required, options }) => {
    const make = (await load(entry))[name];
    async function refusalOf(given) {
      try {
        await call(make, given);
        return "accepted";
      } catch (error) {
        return error.name === "Mistake" ? error.message : `a ${error.name}`;
      }
    }
    for (const key of Object.keys(options)) {
      const { [key]: value, ...others } = options;
      const named = new RegExp(`\\b${key}\\b`);
      expect.soft(await refusalOf({ ...others, [misspelled(key)]: value }), "misspelled").toMatch(named);
      expect.soft(await refusalOf({ ...others, [key]: ofWrongType(value) }), "wrong type").toMatch(named);
      if (key in required) expect.soft(await refusalOf(others), "missing").toMatch(named);
    }
    if (call === first)
      expect.soft(await refusalOf("fast"), "no object").not.toMatch(/^(accepted|a \w*Error)$/);
  },
);

const simulateWith = (changes) => sim.simulate(protocol, { ...setting, ...changes });

test.each([
  ['lossy has no "duplication"', () => sim.lossy({ probability: 0.1, duplication: 0.1 })],
  [
    'partition has no "untilMs": did you mean "forMs"? Use one of atMs, afterEvents, when, forMs.',
    () => sim.partition({ groups: [["A"], ["B"]] }, { atMs: 0, untilMs: 100 }),
  ],
  [
    'raft has no "electionTimeout": did you mean "electionMs"? Use one of machine, ',
    () => raft({ electionTimeout: 5 }),
  ],
  ['crashStop has no "nodes"', () => sim.crashStop({ f: 1, nodes: 3 })],
  ['crashStop({ f }) is "1": give a number', () => sim.crashStop({ f: "1" })],
  ["raft({ preVote }) is 1: give true or false", () => raft({ preVote: 1 })],
  ["raft({ heartbeatMs }) is false", () => raft({ heartbeatMs: false })],
  ['crash has no "disk"', () => sim.crash("A", { inStep: 1, keeping: 0, disk: "synced" })],
  ["has atMs and when", () => simulateWith({ faults: [sim.crash("A", { atMs: 1, when: yes })] })],
  [
    "isolate does not take { forMs } as a further argument",
    () => sim.isolate("A", { atMs: 1 }, { forMs: 5 }),
  ],
  ["send does not take { afterMs }", () => sim.effects().send("A", { type: "Ping" }, { afterMs: 5 })],
  [
    'has no "repeat"',
    () =>
      sim.simulate(
        {
          ...protocol,
          init: () => [
            0,
            sim.effects().setTimer(Object.keys(protocol.onTimer)[0], { afterMs: 5, repeat: true }),
          ],
        },
        setting,
      ),
  ],
  ['did you mean "forMs"', () => sim.isolate("A", { atMs: 1, durationMs: 5 })],
  ['did you mean "preVote"', () => raft({ preVote: false, preVot: true })],
  ['"waitsForDisk" of raft is "false"', () => raft({}, { ...raftRules, waitsForDisk: "false" })],
  ['did you mean "toPrepare"', () => paxos.explorable({ isQuorum: { toPrepar: yes } })],
  ['did you mean "errorMs"', () => sim.ntp({ error: 100 })],
  ['did you mean "links"', () => simulateWith({ model: { ...model, link: sim.reliable } })],
  ['"failures" is a function', () => simulateWith({ model: { ...model, failures: sim.crashStop } })],
  ['"links" is {"kind"', () => sim.systemModel({ ...model, links: model.links.latency })],
  ['give "any" or "synced" or "latest"', () => sim.crash("A", { atMs: 1, disk: "sync" })],
  ["add restart", () => simulateWith({ faults: [sim.crash("A", { atMs: 1, forMs: 5 })] })],
  ["give one name", () => simulateWith({ faults: [sim.isolate(["A", "B"], { atMs: 1 })] })],
  ["spread a list", () => simulateWith({ faults: [[sim.heal({ atMs: 1 })]] })],
  ["has no operation", () => asWorkload(sim.closedLoop, { ...clients, mix: [{ weight: 1 }] })],
  ["a list of nodes", () => sim.adjacency({ A: "B" })],
])("a plausible guess is refused with: %s", (message, call) => {
  expect(call).toThrow(message);
});

test.each([
  ["abd", "abd", "isEnough"],
  ["ben-or", "benOr", "proposalsToDecide"],
  ["bitcoin", "bitcoin", "isBetter"],
  ["cassandra", "cassandra", "winner"],
  ["chandra-toueg", "anyDetector", "pick", inside("rules", {})],
  ["chandra-toueg", "chandraToueg", "pick", inside("rules", {})],
  ["dynamo", "dynamo", "keeps"],
  ["dynamodb", "dynamodb", "looksTwice"],
  ["etcd", "etcd", "endsByLog"],
  ["multi-paxos", "multiPaxos", "waitsForDisk"],
  ["paxos", "singleDecree", "waitsForDisk"],
  ["pbft", "pbft", "checksState"],
  ["profile-call", "profileCall", "spend"],
  ["raft", "raft", "readsWait"],
  ["reliable-broadcast", "brachaBroadcast", "echoes"],
  ["slow-nodes", "slowNodes", "witnesses", inside("rules", {})],
  ["spanner", "spanner", "assign"],
  ["stable-storage", "bank", "recover", first],
  ["tcp", "tcp", "timeWait"],
  ["zab", "zab", "looksAhead"],
  ["zookeeper", "zookeeper", "syncCommits"],
  ["zookeeper", "zookeeper", "looksAhead", after({}, undefined)],
])("in %s, %s names a misspelling of its rule %s", async (entry, name, rule, call = after({})) => {
  const make = (await load(`protocols/${entry}`))[name];
  expect(() => call(make, { [misspelled(rule)]: yes })).toThrow(`did you mean "${rule}"`);
});

test("lossy takes a plain number", () => {
  expect(sim.lossy(0.1)).toEqual(sim.links({ loss: 0.1 }));
});

test("the index and the list that map passes are not options", () => {
  expect([run].map(sim.storyOf)).toEqual([sim.storyOf(run)]);
});
