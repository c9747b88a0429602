import type { Cluster, Reply } from "../cluster/cluster.ts";
import { noteExtraFields } from "../cluster/extra-fields.ts";
import type { Node } from "../cluster/node.ts";
import { mistakeIn, quoted, toJson } from "../cluster/wire.ts";
import type { Operation } from "../workloads/workload.ts";
import type { Entry, History } from "./history.ts";

export type Completion<Result> =
  | { readonly type: "ok"; readonly value: Result }
  /** `code` is null without a reply. */
  | {
      readonly type: "fail" | "info";
      readonly code: number | null;
      readonly error: NonNullable<Entry["error"]>;
    };

/** The errors with which a node says that an operation did not happen. Any other code leaves that open. */
const definiteErrors: Readonly<Record<number, string>> = {
  1: "node-not-found",
  10: "not-supported",
  11: "temporarily-unavailable",
  12: "malformed-request",
  14: "abort",
  20: "key-does-not-exist",
  21: "key-already-exists",
  22: "precondition-failed",
  30: "txn-conflict",
};
const errorNames: Readonly<Record<number, string>> = { ...definiteErrors, 0: "timeout", 13: "crash" };

/** The history records an expected error as a failure, as Maelstrom does, but the node has done its job. */
export const isServed = ({ expectedErrors = [] }: Operation, outcome: Completion<unknown>): boolean =>
  outcome.type === "ok" || expectedErrors.some((code) => code === outcome.code);

/** Sends one request at a time to one node, and records each in the history. */
export class Client {
  readonly node: Node;
  private readonly cluster: Cluster;
  private readonly history: History;
  private number: number;

  constructor(cluster: Cluster, history: History, node: Node) {
    this.cluster = cluster;
    this.history = history;
    this.node = node;
    this.number = ++cluster.clientCount;
  }

  async perform<Result>(operation: Operation<Result>, isFinal = false): Promise<Completion<Result>> {
    const { cluster, history, number } = this;
    const { f, value, fields } = operation;
    const node = this.node.name;
    const entry: Entry = {
      process: number,
      type: "invoke",
      f,
      value,
      node,
      ...(isFinal && { "final?": true }),
    };
    const sinceMs = cluster.context.nowMs();
    const firstLine = history.add(entry, sinceMs);
    const outcome = await this.ask(operation);
    const untilMs = cluster.context.nowMs();
    const { type } = outcome;
    const lastLine = history.add(
      { ...entry, type, ...(type === "ok" ? { value: outcome.value } : { error: outcome.error }) },
      untilMs,
    );
    const result = quoted(toJson(type === "ok" ? outcome.value : outcome.error));
    const request = `${f} ${toJson(fields)}`.replace(/ \{\}$/, "");
    history.complete(f, {
      client: `c${number}`,
      node,
      request,
      type: isServed(operation, outcome) ? "ok" : type,
      result,
      lines: [firstLine, lastLine],
      sinceMs,
      untilMs,
    });
    return outcome;
  }

  private async ask<Result>(operation: Operation<Result>): Promise<Completion<Result>> {
    const { cluster, node } = this;
    if (node.state === "down" || node.state === "starting")
      return { type: "fail", code: null, error: ["node-down", `${node.name} was killed`] };
    const body = { type: operation.f, ...operation.fields };
    const { state, outages } = node;
    const reply = await cluster.request(`c${this.number}`, node, body, cluster.context.settings.timeoutMs);
    const outcome: Completion<Result> | string =
      reply === null && (state === "paused" || node.outages > outages)
        ? { type: "info", code: null, error: ["node-down", `${node.name} was killed or paused`] }
        : outcomeOf(operation, reply);
    if (typeof outcome === "string") {
      const message = `${reply!.from} sent a malformed reply: ${outcome}.\nRequest: ${quoted(toJson(body))}\nReply: ${quoted(toJson(reply!.body))}`;
      cluster.context.fail("malformed-reply", reply!.from, message);
      return { type: "info", code: null, error: "malformed-reply" };
    }
    if (outcome.type === "ok") noteExtraFields(reply!, cluster.context);
    if (outcome.type !== "info") return outcome;
    this.number = ++cluster.clientCount; // the request may still be under way, and a client has only one at a time
    return operation.isRead ? { ...outcome, type: "fail" } : outcome;
  }
}

/** A string says what is wrong with the reply. */
function outcomeOf<Result>(
  { f, reply: schema }: Operation<Result>,
  reply: Reply | null,
): Completion<Result> | string {
  if (reply === null) return { type: "info", code: null, error: "net-timeout" };
  const { type, code = 0, text } = reply.body; // Maelstrom's library for Go leaves out the code 0
  if (type === "error") {
    if (typeof code !== "number") return 'the "code" of an error must be a number';
    const error = [errorNames[code] ?? "unknown", typeof text === "string" ? quoted(text) : ""] as const;
    return { type: code in definiteErrors ? "fail" : "info", code, error };
  }
  if (type !== `${f}_ok`) return `its type must be "${f}_ok" or "error"`;
  const parsed = schema.safeParse(reply.body);
  return parsed.success ? { type: "ok", value: parsed.data } : mistakeIn(parsed.error);
}
