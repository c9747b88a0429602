import { examine, type ExamineOptions } from "@lightcone/histories/examine";
import { Client } from "../../src/processes/clients/client.ts";
import { History } from "../../src/processes/clients/history.ts";
import type { Cluster } from "../../src/processes/cluster/cluster.ts";
import type { Node } from "../../src/processes/cluster/node.ts";
import { readMessage } from "../../src/processes/cluster/wire.ts";
import { Context } from "../../src/processes/context.ts";
import type { Body, Message } from "../../src/processes/message.ts";
import { randomOf } from "../../src/processes/random.ts";
import type { Settings } from "../../src/processes/settings.ts";
import type { Call } from "../../src/processes/workloads/workload.ts";
import { workloads } from "../../src/processes/workloads/workloads.ts";
import { handlersOf } from "./fixtures/handlers.mjs";
import { settingsOf, caller } from "./programs.ts";

/** Gets a request and a function that serves it correctly. Returns the fields of the reply, or undefined for none. */
type Answer = (request: Body, serve: () => Body) => Body | undefined;

/** Judges the history of a workload's requests to a function, without processes and without retries. */
export async function judgedInProcess(
  answer: Answer,
  changes: Partial<Settings>,
  options: Partial<ExamineOptions> = {},
) {
  const settings = settingsOf([], changes);
  const handlers = handlersOf(false)[settings.workload];
  const state = {};
  const cluster = {
    context: new Context(settings, { ...caller, signal: new AbortController().signal }),
    clientCount: 0,
    async request(client: string, _: Node, request: Body) {
      const fields = answer(request, () => handlers[request.type](state, request) ?? {});
      if (fields === undefined) return null;
      const reply = { src: "n0", dest: client, body: { type: `${request.type}_ok`, ...fields } };
      return { from: "n0", body: (readMessage(JSON.stringify(reply)) as Message).body };
    },
  };
  const history = new History();
  const client = new Client(cluster as unknown as Cluster, history, { name: "n0", state: "running" } as Node);
  const callOf =
    (isFinal: boolean): Call =>
    async (operation) => {
      const outcome = await client.perform(operation, isFinal);
      return outcome.type === "ok" ? outcome.value : undefined;
    };
  const workload = workloads[settings.workload](settings, randomOf(settings.seed, "workload"));
  while (history.counts.invoke < settings.operationLimit) await workload.step(callOf(false), 0);
  await workload.finish(callOf(true));
  return examine(history.lines.join("\n"), { file: "test", workload: settings.workload, ...options });
}
