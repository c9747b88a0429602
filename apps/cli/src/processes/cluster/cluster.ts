import { mkdtempSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Context } from "../context.ts";
import type { Body, Message } from "../message.ts";
import { noteExtraFields } from "./extra-fields.ts";
import { Network, setupClient } from "./network.ts";
import { Node } from "./node.ts";
import { neighborsOf } from "./topology.ts";
import { quoted, toJson } from "./wire.ts";

/** A reply and its sender, which may be another node than the one that was asked. */
export type Reply = { readonly from: string; readonly body: Body };

/** The nodes of a test and their network, as clients and faults see them. */
export class Cluster {
  readonly context: Context;
  readonly nodes: readonly Node[];
  readonly network: Network;
  /** The number of names that clients have taken. */
  clientCount = 0;
  private readonly folder = mkdtempSync(join(tmpdir(), "lightcone-test-"));
  private readonly lastIds = new Map<string, number>();
  private readonly awaited = new Map<string, (reply: Reply | null) => void>();

  constructor(context: Context) {
    this.context = context;
    this.nodes = context.settings.nodes.map((name) => new Node(name, join(this.folder, name), context));
    this.network = new Network(this.nodes, context);
    this.network.onReply = (from, message) => this.receive(from, message);
    context.signal.addEventListener("abort", () => this.awaited.forEach((settle) => settle(null)));
  }

  /** Starts or restarts nodes, and waits until they are ready for clients. */
  async start(nodes = this.nodes): Promise<void> {
    const { settings, signal } = this.context;
    for (const node of nodes) {
      if (signal.aborted) return;
      this.network.hold(node.name);
      node.start();
    }
    const topology = settings.workload === "broadcast" ? neighborsOf(settings) : null;
    const prepare = async (node: Node) => {
      await this.setUp(node, "init", { node_id: node.name, node_ids: settings.nodes });
      // As in Maelstrom, nodes may consult each other about their first topology.
      if (node.outages === 0) this.network.release(node.name);
      if (topology) await this.setUp(node, "topology", { topology });
      if (signal.aborted) return;
      node.state = "running";
      this.network.release(node.name);
    };
    await Promise.all(nodes.map(prepare));
  }

  /** Sends a client's request. The result is null if no reply comes in time. */
  async request(client: string, node: Node, body: Body, timeoutMs: number): Promise<Reply | null> {
    if (this.context.signal.aborted) return null;
    const id = (this.lastIds.get(client) ?? 0) + 1;
    this.lastIds.set(client, id);
    return new Promise((resolve) => {
      const settle = (reply: Reply | null) => {
        clearTimeout(timer);
        this.awaited.delete(`${client} ${id}`);
        resolve(reply);
      };
      // If this process was slow, the reply may be waiting in a pipe. Node reads the pipes before an immediate.
      const timer = setTimeout(() => setImmediate(settle, null), timeoutMs);
      this.awaited.set(`${client} ${id}`, settle);
      this.network.send(client, { src: client, dest: node.name, body: { ...body, msg_id: id } });
    });
  }

  /** Ends the test with all its processes, and removes their folders. */
  async stop(): Promise<void> {
    this.context.end();
    await Promise.all(this.nodes.map((node) => node.kill()));
    await rm(this.folder, { recursive: true, force: true, maxRetries: 3 }).catch(() =>
      this.context.note("folder", `The folder ${this.folder} could not be removed.`),
    );
  }

  private receive(from: string, { dest, body }: Message): void {
    const id = body["in_reply_to"];
    if (typeof id === "number" && id >= 1 && id <= (this.lastIds.get(dest) ?? 0))
      return this.awaited.get(`${dest} ${id}`)?.({ from, body });
    const note = `${quoted(dest)} ignored a message from ${from}, because its "in_reply_to" is not the "msg_id" of a request: ${quoted(toJson(body))}`;
    this.context.note("in_reply_to", note);
  }

  private async setUp(node: Node, type: string, fields: Body): Promise<void> {
    const { context } = this;
    const { initTimeoutMs } = context.settings;
    const reply = await this.request(setupClient, node, { type, ...fields }, initTimeoutMs);
    if (type === "topology" && reply?.body.type === "topology_ok") noteExtraFields(reply, context);
    if (context.signal.aborted || reply?.body.type === `${type}_ok`) return;
    if (reply !== null) {
      const message = `${node.name} must answer "${type}" with the type "${type}_ok", but it sent ${quoted(toJson(reply.body))}`;
      return context.fail("malformed-reply", node.name, message);
    }
    const why = this.misdirectedReply() ?? (await node.explainSilence());
    context.fail(
      "no-init",
      node.name,
      `${node.name} did not answer "${type}" within ${initTimeoutMs / 1000} s (--init-timeout).\n${why}`,
    );
  }

  /** The note about a message that reached no client, which may be why one got no reply. */
  misdirectedReply(): string | undefined {
    const { notes } = this.context;
    return notes.get("in_reply_to") ?? notes.get("dest");
  }
}
