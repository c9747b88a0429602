/** Large simulated histories. The time does not include making them or reading a file. */
import { casRegister, checkLinearizability, keyValue } from "@lightcone/checkers";
import { checkTransactions } from "@lightcone/checkers/transactions";
import * as objects from "../../../../histories/src/linearizability/fixtures/recorded.ts";
import * as database from "../../../../histories/src/transactions/fixtures/database.ts";
import type { Workload } from "../workload.ts";

const size = 100_000;
const pick = (random: () => number, count: number) => Math.floor(random() * count);

const onRegister: objects.Recording["ask"] = (_, random) => {
  const f = pick(random, 3);
  if (f === 0) return { f: "read" };
  if (f === 1) return { f: "write", value: pick(random, 5) };
  return { f: "cas", from: pick(random, 5), to: pick(random, 5) };
};

const onKeys: objects.Recording["ask"] = (n, random) => {
  const key = `k${pick(random, 10)}`;
  return random() < 0.5 ? { f: "get", key } : { f: "put", key, value: n };
};

const operations = (recording: Omit<objects.Recording, "operations" | "seed">) => ({
  lightcone() {
    const history = objects.record({ ...recording, operations: size, seed: 1 });
    return () => ({ operations: size, verdict: checkLinearizability(recording.specification, history).kind });
  },
});

const lists = (isolation: database.Recording["isolation"]) => ({
  lightcone() {
    const history = database.record({ transactions: size, f: "append", isolation });
    return () => {
      const { levels, anomalies } = checkTransactions(history);
      return {
        transactions: size,
        "kinds of anomalies": anomalies.length,
        serializable: levels.serializable.kind,
      };
    };
  },
});

export default {
  "Compare-and-set register, 10 clients": operations({
    specification: casRegister,
    ask: onRegister,
    clients: 10,
    unknown: 0,
  }),
  "Ten keys, 25 clients, 1% unknown outcomes": operations({
    specification: keyValue,
    ask: onKeys,
    clients: 25,
    unknown: 0.01,
  }),
  "List-append, valid": lists("strict"),
  "List-append, with stale reads": lists("stale"),
} satisfies Workload;
