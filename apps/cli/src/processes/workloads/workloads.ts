import type { WorkloadName } from "@lightcone/histories/examine";
import { z } from "zod";
import { toJson } from "../cluster/wire.ts";
import type { Random } from "../random.ts";
import type { Settings } from "../settings.ts";
import { kafka } from "./kafka.ts";
import { keyValue } from "./key-value.ts";
import { transactions } from "./transactions.ts";
import { anyValue, type Call, listOf, type Operation, update, type Workload } from "./workload.ts";

const fieldOf = (name: string, schema: z.ZodType) =>
  z.object({ [name]: schema }).transform((body) => body[name]);

const replies = {
  echo: z.object({ echo: anyValue }),
  id: fieldOf("id", anyValue),
  messages: fieldOf("messages", listOf(z.unknown())),
  elements: fieldOf("value", listOf(z.unknown())),
  sum: fieldOf("value", z.int()),
};

/** The requests of each of Maelstrom's workloads. */
export const workloads: Readonly<Record<WorkloadName, (settings: Settings, random: Random) => Workload>> = {
  echo: (_, random) =>
    repeating(() => {
      const echo = `Please echo ${random.below(128)}`;
      return { f: "echo", fields: { echo }, value: echo, reply: replies.echo };
    }),
  "unique-ids": () => repeating(() => ({ f: "generate", fields: {}, value: null, reply: replies.id })),
  broadcast: (_, random) =>
    converging(random, replies.messages, (message) => update("broadcast", { message }, message)),
  "g-set": (_, random) =>
    converging(random, replies.elements, (element) => update("add", { element }, element)),
  "g-counter": (_, random) => converging(random, replies.sum, () => add(random.below(5))),
  "pn-counter": (_, random) => converging(random, replies.sum, () => add(random.below(10) - 5)),
  "lin-kv": keyValue,
  "txn-list-append": transactions("append", z.array(z.unknown()).nullable()),
  "txn-rw-register": transactions("w", anyValue),
  kafka,
};

const add = (delta: number) => update("add", { delta }, delta);

function repeating(next: () => Operation): Workload {
  const step = (call: Call) => call(next());
  return { step, finish: step };
}

/** Updates and reads in equal parts, and a last read when the nodes must agree. */
function converging(random: Random, reply: z.ZodType, nthUpdate: (n: number) => Operation): Workload {
  const read = { f: "read", fields: {}, value: null, reply, isRead: true };
  let updates = 0;
  const finalResults = new Set<string>();
  return {
    step: (call) => call(updates > 0 && random.chance(0.5) ? read : nthUpdate(updates++)),
    async finish(call) {
      const result = await call(read);
      finalResults.add(toJson(Array.isArray(result) ? [...new Set(result.map(toJson))].sort() : result));
    },
    haveReadsDiffered: () => finalResults.size > 1,
    writes: [() => nthUpdate(updates++)],
    isEventual: true,
  };
}
