/** Reads the arguments of `lightcone test`. The names and most defaults are Maelstrom's. */
import {
  faultNames,
  latencyDistributions,
  type Settings,
  topologyNames,
} from "@lightcone/processes/settings";
import type { Reply } from "../commands.ts";
import { refusalAsJson } from "../histories/history-arguments.ts";
import { workloadArguments, workloadOptions } from "../histories/workload-arguments.ts";
import { testHelp } from "./test-help.ts";
import { parseOptions } from "../parse-options.ts";

export type TestCommand = {
  readonly name: "test";
  readonly settings: Settings;
  /** Whether the program comes from `--bin`, so that a bare name may be a file in the current folder. */
  readonly isBin: boolean;
  readonly judging: ReturnType<typeof workloadArguments>;
  readonly testCount: number;
  readonly html: string | null;
  readonly out: string | null;
  readonly isJson: boolean;
};

const text = { type: "string" } as const;
const flag = { type: "boolean" } as const;
const options = {
  ...workloadOptions,
  bin: text,
  "node-count": text,
  nodes: text,
  node: { ...text, short: "n", multiple: true },
  concurrency: text,
  "time-limit": text,
  operations: text,
  rate: text,
  timeout: text,
  "init-timeout": text,
  "recovery-time": text,
  latency: text,
  "latency-dist": text,
  topology: text,
  nemesis: { ...text, multiple: true },
  "nemesis-interval": text,
  "key-count": text,
  "max-txn-length": text,
  "max-writes-per-key": text,
  "test-count": text,
  seed: text,
  "log-stderr": flag,
  "log-net-send": flag,
  "log-net-recv": flag,
  html: text,
  out: text,
  json: flag,
} as const;

const parse = (args: string[]) => parseOptions(args, options);
type Values = ReturnType<typeof parse>["values"];

const most = { nodes: 100, clients: 1000, seconds: 86_400 };

export function readTest(all: readonly string[]): TestCommand | Reply {
  const end = all.includes("--") ? all.indexOf("--") : all.length;
  const own = all.slice(0, end);
  if (own.includes("--help") || own.includes("-h")) return { status: 0, text: testHelp };
  try {
    return commandOf(own, all.slice(end + 1));
  } catch (error) {
    const { message } = error as Error;
    const refusal = `${message.replace(/(?!\n)\p{Cc}/gu, "?")}\nFor all options, write lightcone test --help.\n`;
    return { status: 2, text: own.includes("--json") ? refusalAsJson(message) : refusal };
  }
}

function commandOf(own: readonly string[], rest: readonly string[]): TestCommand {
  // Web pages turn hyphens into dashes, and solutions of Gossip Glomers have copied `–-nemesis` from one.
  const { values, positionals } = parse(own.map((arg) => arg.replace(/^[–—]-?(?=[a-z])/, "--")));
  const isBin = values.bin !== undefined;
  if (!isBin && positionals.length > 0 && rest.length > 0)
    throw new Error(
      `Unexpected argument "${positionals[0]}" before --. Separate the items of a list with commas.`,
    );
  const [program, ...args] = [...(isBin ? [values.bin!] : []), ...positionals, ...rest];
  if (!program)
    throw new Error(
      "The program is missing: write test --workload echo -- python3 node.py, or use --bin FILE.",
    );
  for (const option of ["html", "out"] as const)
    if (values[option] === "" || values[option] === "-")
      throw new Error(`--${option} needs a name to write to.`);
  const judging = { workload: "lin-kv" as const, ...workloadArguments(values) };
  return {
    name: "test",
    settings: { program, args, workload: judging.workload, ...settingsOf(values) },
    isBin,
    judging,
    testCount: whole(values, "test-count", 1, 10_000) ?? 1,
    html: values.html ?? null,
    out: values.out ?? null,
    isJson: values.json === true,
  };
}

function settingsOf(values: Values): Omit<Settings, "program" | "args" | "workload"> {
  const seconds = (option: keyof Values, least = 0.01) => number(values, option, least, most.seconds);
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
function nodesOf(values: Values): string[] {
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

function number(values: Values, option: keyof Values, least: number, max: number): number | undefined {
  if (values[option] === undefined) return undefined;
  const given = String(values[option]);
  if (/^\d*\.?\d+$/.test(given) && Number(given) >= least && Number(given) <= max) return Number(given);
  throw new Error(`--${option} must be a number from ${least} to ${max}, but it is "${given}".`);
}

function whole(values: Values, option: keyof Values, least: number, max: number): number | undefined {
  const value = number(values, option, least, max);
  if (value === undefined || Number.isInteger(value)) return value;
  throw new Error(`--${option} must be a whole number, but it is "${value}".`);
}

function oneOf<Name extends string>(option: string, given: string, names: readonly Name[]): Name {
  if (names.includes(given as Name)) return given as Name;
  throw new Error(`--${option} must be one of ${names.join(", ")}, but it is "${given}".`);
}
