import { faultNames, latencyDistributions, type Settings, topologyNames } from "../processes/settings.ts";
import { command } from "../command.ts";
import { workloadArguments, workloadOptions } from "../histories/workload-options.ts";
import { flag, parseOptions, text, texts, type Parsed, type Values } from "../parse-options.ts";
import { refusalAsJson } from "./check-history.ts";

export type TestCommand = {
  readonly settings: Settings;
  /** Whether the program comes from `--bin`, so that a bare name may be a file in the current folder. */
  readonly isBin: boolean;
  readonly judging: ReturnType<typeof workloadArguments>;
  readonly testCount: number;
  readonly html: string | null;
  readonly out: string | null;
  readonly isJson: boolean;
};

/** The names and most defaults are Maelstrom's. */
const options = {
  ...workloadOptions,
  workload: { ...workloadOptions.workload, help: `${workloadOptions.workload.help} (default lin-kv)` },
  bin: text("FILE", "the program, instead of -- PROGRAM"),
  "node-count": text("NUMBER", "the number of nodes (default 5)"),
  nodes: text("NAMES", "the names of the nodes, such as n1,n2"),
  node: { ...texts("NAME", "the name of one node; repeat it for more"), short: "n" },
  concurrency: text("NUMBER", "the number of clients; 2n means two for each node (default 1n)"),
  rate: text("NUMBER", "requests per second from all clients (default 5)"),
  "time-limit": text("SECONDS", "how long clients send requests (default 60)"),
  operations: text("NUMBER", "ends the requests earlier, after this many"),
  nemesis: texts("FAULTS", `any of ${faultNames.join(",")}`),
  "nemesis-interval": text(
    "SECONDS",
    "the mean length of a fault and of a break (default a fifth of the time limit, at most 10)",
  ),
  latency: text("MS", "the mean delay between servers (default 0)"),
  "latency-dist": text("NAME", "constant (default), uniform or exponential"),
  topology: text("NAME", "for broadcast: grid (default), line, total, tree2, tree3 or tree4"),
  "key-count": text("NUMBER", "the keys in use at one time (default 2 for lin-kv, otherwise 4)"),
  "max-writes-per-key": text("NUMBER", "the writes after which a new key replaces an old one (default 16)"),
  "max-txn-length": text("NUMBER", "the most steps in a transaction (default 4)"),
  timeout: text(
    "SECONDS",
    "how long a client waits (default 1 for lin-kv, otherwise 5; at least ten latencies)",
  ),
  "init-timeout": text(
    "SECONDS",
    "how long a node may take to start (default 10; at least the number of nodes)",
  ),
  "recovery-time": text(
    "SECONDS",
    "how long the nodes may take to converge and recover at the end (default 10)",
  ),
  "test-count": text(
    "NUMBER",
    "repeats the test with the next seeds, until one run fails; the runs are judged together",
  ),
  seed: text("NUMBER", "repeats the random choices of a test, but not the timing of its processes"),
  "log-stderr": flag("prints the logs of the nodes"),
  "log-net-send": flag("prints each message when it is sent"),
  "log-net-recv": flag("prints each message when it arrives"),
  json: flag("prints only JSON"),
  html: text("OUT", "writes a page with the verdict, the space-time diagram, the history and the logs"),
  out: text("FOLDER", "writes history.jsonl and the log of each node"),
};

type Given = Values<typeof options>;

const most = { nodes: 100, clients: 1000, seconds: 86_400 };

export const test = command({
  name: "test",
  about:
    "Real processes. PROGRAM speaks Maelstrom's protocol on its standard input and output, and runs without a sandbox.",
  usage: {
    "test -w NAME -- PROGRAM ARGUMENTS":
      "starts the nodes, sends requests, injects faults and judges the replies",
  },
  options,
  notes:
    "The exit status is 0 if the program passes, 1 if it fails, 2 if there is no verdict, and 130 after Ctrl+C. " +
    "A check is untested (?) if its situation never arose, such as a fault that never struck. The status is then 2.",
  startsProgram: true,
  parse: parseTest,
  read: readTest,
  refuseAsJson: refusalAsJson,
  run: async (request, { cwd, print }) =>
    (await import("../processes/test-command.ts")).testProgram(request, cwd, print),
});

/** The positionals are the program and its arguments. */
function parseTest(args: readonly string[]): Parsed<typeof options> {
  const end = args.includes("--") ? args.indexOf("--") : args.length;
  const rest = args.slice(end + 1);
  // Web pages turn hyphens into dashes, and solutions of Gossip Glomers have copied `–-nemesis` from one.
  const own = args.slice(0, end).map((arg) => arg.replace(/^[–—]-?(?=[a-z])/, "--"));
  const { values, positionals } = parseOptions(own, options);
  if (values.bin === undefined && positionals.length > 0 && rest.length > 0)
    throw new Error(
      `Unexpected argument "${positionals[0]}" before --. Separate the items of a list with commas.`,
    );
  return { values, positionals: [...positionals, ...rest] };
}

function readTest({ positionals, values }: Parsed<typeof options>): TestCommand {
  const isBin = values.bin !== undefined;
  const [program, ...args] = [...(isBin ? [values.bin!] : []), ...positionals];
  if (!program)
    throw new Error(
      "The program is missing: write test --workload echo -- python3 node.py, or use --bin FILE.",
    );
  for (const option of ["html", "out"] as const)
    if (values[option] === "" || values[option] === "-")
      throw new Error(`--${option} needs a name to write to.`);
  const judging = { workload: "lin-kv" as const, ...workloadArguments(values) };
  return {
    settings: { program, args, workload: judging.workload, ...settingsOf(values) },
    isBin,
    judging,
    testCount: whole(values, "test-count", 1, 10_000) ?? 1,
    html: values.html ?? null,
    out: values.out ?? null,
    isJson: values.json === true,
  };
}

function settingsOf(values: Given): Omit<Settings, "program" | "args" | "workload"> {
  const seconds = (option: keyof Given, least = 0.01) => number(values, option, least, most.seconds);
  const nodes = nodesOf(values);
  const timeLimit = seconds("time-limit") ?? 60;
  const latencyMs = number(values, "latency", 0, 60_000) ?? 0;
  const faults = [...new Set(listOf(values.nemesis ?? []))].map((name) => oneOf("nemesis", name, faultNames));
  if (faults.includes("pause") && process.platform === "win32")
    throw new Error("Windows cannot pause a process. Remove pause from --nemesis, or use WSL.");
  const isKeyValue = (values.workload ?? "lin-kv") === "lin-kv";
  return {
    nodes,
    clients: clientsOf(values.concurrency ?? "1n", nodes.length),
    seed: whole(values, "seed", 0, 2 ** 32) ?? Math.floor(Math.random() * 1e6),
    timeLimitMs: 1000 * timeLimit,
    operationLimit: whole(values, "operations", 1, 1e9) ?? Infinity,
    ratePerSecond: number(values, "rate", 0, 1e6) ?? 5,
    timeoutMs: 1000 * (seconds("timeout") ?? Math.max(isKeyValue ? 1 : 5, latencyMs / 100)),
    initTimeoutMs: 1000 * (seconds("init-timeout") ?? Math.max(10, nodes.length)),
    recoveryMs: 1000 * (seconds("recovery-time", 0) ?? 10),
    latencyMs,
    latencyDistribution: oneOf("latency-dist", values["latency-dist"] ?? "constant", latencyDistributions),
    topology: oneOf("topology", values.topology ?? "grid", topologyNames),
    faults,
    faultIntervalMs: 1000 * (seconds("nemesis-interval") ?? Math.min(10, timeLimit / 5)),
    keyCount: whole(values, "key-count", 1, 10_000) ?? (isKeyValue ? 2 : 4),
    maxTransactionLength: whole(values, "max-txn-length", 1, 1000) ?? 4,
    maxWritesPerKey: whole(values, "max-writes-per-key", 1, 1e6) ?? 16,
    logs: {
      stderr: !!values["log-stderr"],
      sent: !!values["log-net-send"],
      received: !!values["log-net-recv"],
    },
  };
}

const listOf = (texts: readonly string[]) =>
  texts.flatMap((each) => each.split(",")).map((item) => item.trim());

/** As in Maelstrom, `--node-count` numbers the nodes from 0, and the default ones begin at 1. */
function nodesOf(values: Given): string[] {
  const count = whole(values, "node-count", 1, most.nodes);
  if (count !== undefined) return Array.from({ length: count }, (_, i) => `n${i}`);
  const names = listOf([values.nodes ?? [], values.node ?? []].flat());
  const wrong = names.find((name, i) => !/^(?!c\d+$)[a-z]\w{0,30}$/i.test(name) || names.indexOf(name) < i);
  if (wrong !== undefined || names.length > most.nodes)
    throw new Error(
      `--nodes takes up to ${most.nodes} different names such as n1,n2, but not "${wrong ?? names.at(-1)}". For a number of nodes, write --node-count.`,
    );
  return names.length > 0 ? names : ["n1", "n2", "n3", "n4", "n5"];
}

function clientsOf(given: string, nodes: number): number {
  const count = /^\d+n?$/.test(given) ? parseInt(given) * (given.endsWith("n") ? nodes : 1) : 0;
  if (count >= 1 && count <= most.clients) return count;
  throw new Error(
    `--concurrency must give 1 to ${most.clients} clients, such as 6, or 2n for two per node, but it is "${given}".`,
  );
}

function number(values: Given, option: keyof Given, least: number, max: number): number | undefined {
  if (values[option] === undefined) return undefined;
  const given = String(values[option]);
  if (/^\d*\.?\d+$/.test(given) && Number(given) >= least && Number(given) <= max) return Number(given);
  throw new Error(`--${option} must be a number from ${least} to ${max}, but it is "${given}".`);
}

function whole(values: Given, option: keyof Given, least: number, max: number): number | undefined {
  const value = number(values, option, least, max);
  if (value === undefined || Number.isInteger(value)) return value;
  throw new Error(`--${option} must be a whole number, but it is "${value}".`);
}

function oneOf<Name extends string>(option: string, given: string, names: readonly Name[]): Name {
  if (names.includes(given as Name)) return given as Name;
  throw new Error(`--${option} must be one of ${names.join(", ")}, but it is "${given}".`);
}
