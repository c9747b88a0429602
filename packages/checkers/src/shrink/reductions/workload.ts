import type { SimulateOptions, Workload } from "@lightcone/simulation";
import { type Script, scriptOf } from "@lightcone/simulation/parts";
import { minimize } from "../minimize.ts";
import type { Search } from "../search.ts";
import { offerWithFewer } from "./retarget-faults.ts";
import { recordedScript, withRecordedNodes, withRestsOf, workloadFrom } from "./script.ts";
import { seedsToTry } from "./seed.ts";

/**
 * Removes clients, operations and kinds of operations. In the end it replaces the workload by a script to remove single
 * operations.
 */
export function lessWork(search: Search): void {
  const { workload } = search.current.options;
  if (!workload || search.offer(withWorkload(search.options, null))) return;
  const script = scriptOf(workload);
  if (script) return shorterScript(search, script);
  if (workload.client) return fewerCleverClients(search, workload);
  fewOperations(search, workload);
  fewerKinds(search);
  asScript(search);
}

function withWorkload(
  { workload: former, ...others }: SimulateOptions,
  workload: Workload | null,
): SimulateOptions {
  return workload ? { ...others, workload: withRestsOf(former, workload) } : others;
}

const countOf = ({ clients }: Workload): number => (typeof clients === "number" ? clients : clients.length);

/** The first clients, whether they are given by number or by name. */
const first = (clients: Workload["clients"], count: number): Workload["clients"] =>
  typeof clients === "number" ? count : clients.slice(0, count);

/** The maximum number of clients, and of operations per client, that are tried one by one. */
const few = 3;

/** Tries very few operations with several seeds. Operations are drawn at random, so a few can be enough by chance. */
function fewOperations(search: Search, workload: Workload): void {
  const counts = (most: number) => Array.from({ length: Math.min(few, most) }, (_, i) => i + 1);
  const grid = counts(countOf(workload))
    .flatMap((clients) => counts(workload.operations).map((operations) => ({ clients, operations })))
    .filter(({ clients, operations }) => clients * operations < search.size.operations)
    .sort((a, b) => a.clients * a.operations - b.clients * b.operations || a.clients - b.clients);
  for (const { clients, operations } of grid) {
    const smaller = { ...workload, clients: first(workload.clients, clients), operations };
    for (const seed of seedsToTry(search))
      if (search.offer({ ...withWorkload(search.options, smaller), seed })) return;
  }
}

function fewerKinds(search: Search): void {
  const { workload } = search.current.options;
  if (!workload) return;
  minimize(
    workload.mix,
    (mix) => mix.length > 0 && search.offer(withWorkload(search.options, { ...workload, mix })),
  );
}

/** Replaces random operations by the recorded ones, and keeps only those that the failure needs. */
function asScript(search: Search): void {
  const script = recordedScript(search.current);
  if (!script) return;
  if (failsWithScript(search, script)) return shorterScript(search, script);
  const redirected = withRecordedNodes(script, search.current);
  if (redirected && failsWithScript(search, redirected)) shorterScript(search, redirected);
}

/** Scripted clients may wait differently than the original ones. */
function failsWithScript(search: Search, script: Script): boolean {
  const whole = withWorkload(search.options, workloadFrom(script));
  return search.offer(whole) || search.failing(whole) !== null;
}

function shorterScript(search: Search, script: Script): void {
  minimize(script.lines, (lines) =>
    offerWithFewer(search, withWorkload(search.options, workloadFrom({ ...script, lines }))),
  );
}

function fewerCleverClients(search: Search, workload: Workload): void {
  const { clients } = search.current.options;
  minimize(
    clients,
    (left) => left.length > 0 && search.offer(withWorkload(search.options, { ...workload, clients: left })),
  );
}
