/**
 * Random trials of Cassandra: all options, plain requests and lightweight transactions, and replicas that are equal in
 * the end.
 */
import { casRegister, checkLinearizability } from "@lightcone/checkers";
import type { HistoryEvent, NodeId } from "@lightcone/simulation";
import { cassandra, standard } from "../../src/cassandra/cassandra.ts";
import type { Operation } from "../../src/cassandra/operations.ts";
import type { Level } from "../../src/cassandra/placement.ts";
import type { Message, Options, State, Timer } from "../../src/cassandra/state.ts";
import type { Declaration, Setting } from "../trials/declaration.ts";
import type { Draws } from "../trials/draws.ts";
import { patientClients } from "./patient-clients.ts";
import { convergence, linearizable, replicasAgree } from "./properties.ts";

type Drawn = { readonly options: Options; readonly calmAtMs: number };

/** Two data centers, if there are enough nodes. */
const centersOf = (nodes: readonly NodeId[]): Options["dataCenters"] =>
  nodes.length < 4 ? null : { east: nodes.slice(0, 2), west: nodes.slice(2) };

/**
 * The time for which a client may have to repeat a request. If links lose one message of five, a SERIAL read that needs
 * two replicas succeeds in about one try of ten, because all of its ten messages must arrive.
 */
const answersWithinMs = ({ timeoutMs }: Pick<Options, "timeoutMs">): number => 150 * timeoutMs;

function drawnOptions(draws: Draws, { nodes, model, roundTripMs, calmAtMs }: Setting): Options {
  const repairMs = Math.ceil(roundTripMs * draws.whole(10, 40));
  const dataCenters = draws.chance(0.3) ? centersOf(nodes) : null;
  const drawn: Options = {
    ...standard,
    dataCenters,
    replicationFactor: draws.whole(1, 3),
    // If links lose one message of five, up to six replicas hardly ever answer together.
    consistency: draws.oneOf<Level>([
      "QUORUM",
      "QUORUM",
      "ONE",
      "LOCAL_QUORUM",
      dataCenters ? "QUORUM" : "ALL",
    ]),
    // With "periodic" a crash may lose acknowledged writes (documentation, "Storage engine", "CommitLog").
    commitLog: model.failures.kind === "none" ? draws.oneOf(["periodic", "batch"]) : "batch",
    commitLogMs: roundTripMs * draws.whole(1, 100),
    readRepair: draws.oneOf(["blocking", "blocking", "none"]),
    readsAsk: draws.oneOf(["enough", "all"]),
    // An interrupted transaction tries again after up to 100 ms, for a second by default (cas_contention_timeout).
    timeoutMs: 100 + roundTripMs * draws.whole(10, 20),
    gossipMs: roundTripMs * draws.whole(5, 20),
    phiThreshold: draws.whole(5, 12),
    hintWindowMs: roundTripMs * draws.whole(1, 1_000),
    compactionMs: roundTripMs * draws.whole(5, 100),
    repairMs,
  };
  // Repair must reach all replicas within this time (documentation, "Repair"). So must a client's last repetition of a
  // write that is older than the deletion, because after that the deletion is forgotten. Clocks may differ by a second.
  return { ...drawn, gcGraceMs: calmAtMs + answersWithinMs(drawn) + 5 * repairMs + 2_000 };
}

const plain: readonly ((value: string) => Pick<Operation, "f"> & object)[] = [
  () => ({ f: "read" }),
  () => ({ f: "read" }),
  (value) => ({ f: "write", value }),
  () => ({ f: "delete" }),
];

/** Whether the last acknowledged write is also the one that reads return: see the README, "When QUORUM is linearizable". */
const isExact = ({ consistency, readRepair }: Options, { model }: Setting): boolean =>
  model.clocks.kind === "perfect" &&
  readRepair === "blocking" &&
  (consistency === "QUORUM" || consistency === "ALL");

/** Treats a deletion as a write of null. */
const asRegister = (history: readonly HistoryEvent[], key: string): readonly HistoryEvent[] =>
  history.flatMap((event) => {
    const operation = event.operation as unknown as Operation;
    if (operation.key !== key) return [];
    return [operation.f === "delete" ? { ...event, operation: { f: "write", key, value: null } } : event];
  });

export const trials: Declaration<Drawn, State, Message, Timer> = {
  name: "Cassandra",
  sizes: [1, 3, 4, 5],
  mayBeDown: () => 1,
  excludes: {
    "repeated messages":
      "Nodes talk over TCP (documentation 4.0, “Improved internode messaging”), and drivers do, too.",
  },
  options: (draws, setting) => ({ options: drawnOptions(draws, setting), calmAtMs: setting.calmAtMs }),
  protocol: ({ options, calmAtMs }) => ({
    ...cassandra(options),
    eventually: {
      [convergence]: { afterMs: calmAtMs, withinMs: 12 * options.repairMs, holds: replicasAgree(options) },
    },
  }),
  asks(draws, setting, { options }) {
    const key = isExact(options, setting) ? "exact" : "inexact";
    const isSerial = draws.chance(0.4);
    const chosen = new Map<string, Operation>();
    const made = (n: number, client: NodeId): Operation => {
      const value = `${client} ${n}`;
      if (!isSerial) return { key, ...draws.oneOf(plain)(value) } as Operation;
      const from = draws.oneOf([null, "c1 1", "c2 1"]);
      return draws.chance(0.5)
        ? { f: "read", key: "serial", consistency: "SERIAL" }
        : { f: "cas", key: "serial", from, to: value };
    };
    const clients = ["c1", "c2", "c3"];
    const operations = 5;
    for (const client of clients)
      for (let n = 1; n <= operations; n++) chosen.set(`${client} ${n}`, made(n, client));
    return patientClients({
      clients,
      operations,
      make: (n, client) => chosen.get(`${client} ${n}`)!,
      think: { betweenMs: [0, setting.roundTripMs * draws.oneOf([1, 3, 10])] },
      patienceMs: 1.2 * options.timeoutMs,
    });
  },
  wrong: ({ history }) =>
    ["exact", "serial"].every(
      (key) => checkLinearizability(casRegister, asRegister(history, key)).kind === "ok",
    )
      ? null
      : `violated: ${linearizable}`,
  answersWithinMs: (_, { options }) => answersWithinMs(options),
};
