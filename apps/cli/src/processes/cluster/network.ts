import type { TracedMessage } from "@lightcone/diagrams/reports";
import { BoundedList } from "../bounded-list.ts";
import type { Context } from "../context.ts";
import type { Body, Message } from "../message.ts";
import { type Random, randomOf } from "../random.ts";
import type { Node } from "./node.ts";
import { type Service, startServices } from "./stores.ts";
import { quoted, toJson } from "./wire.ts";

type Packet = { readonly message: Message; readonly line: string; readonly traced: TracedMessage };

/** A node that is starting hears only from those that it has written to. Other messages wait. */
type Gate = { readonly admitted: Set<string>; readonly waiting: Packet[] };

/** The client that sends `init` and `topology`. */
export const setupClient = "c0";

const limits = { bytesInTransit: 128 * 2 ** 20, tracedMessages: 150_000, tracedLength: 300 };

/** The memory that a packet takes, roughly. */
const bytesOf = ({ line }: Packet) => 2 * line.length + 600;

const isClient = (name: string) => /^c\d+$/.test(name);

/** Carries all messages. Faults affect only those between two nodes, and latency spares those of clients. */
export class Network {
  /** Two groups that cannot reach each other. */
  partition: readonly [readonly string[], readonly string[]] = [[], []];
  readonly probabilities = { loss: 0, duplicate: 0 };
  readonly counts = { all: 0, servers: 0 };
  /** The number of messages that each fault has dropped or copied. */
  readonly hits = { partition: 0, loss: 0, duplicate: 0 };
  readonly trace = new BoundedList<TracedMessage>(limits.tracedMessages);
  onReply: (from: string, message: Message) => void = () => {};
  private readonly context: Context;
  private readonly nodes: ReadonlyMap<string, Node>;
  private readonly services: ReadonlyMap<string, Service>;
  private readonly random: Random;
  private readonly gates = new Map<string, Gate>();
  private bytesInTransit = 0;

  constructor(nodes: readonly Node[], context: Context) {
    this.context = context;
    this.nodes = new Map(nodes.map((node) => [node.name, node]));
    this.services = startServices(randomOf(context.settings.seed, "services"), (topic, text) =>
      context.note(topic, text),
    );
    this.random = randomOf(context.settings.seed, "network");
    for (const node of nodes) node.onMessage = (message, line) => this.send(node.name, message, line);
  }

  /** `from` is the real sender. It differs from `src` if a node forwards a client's request unchanged. */
  send(from: string, message: Message, text = toJson(message)): void {
    const { context, random, probabilities } = this;
    const { dest: to } = message;
    if (!this.nodes.has(to) && !this.services.has(to) && !isClient(to))
      return context.note(
        "dest",
        `${from} sent a message to "${quoted(to)}", which is not a node, a client or a service: ${quoted(text)}`,
      );
    // Maelstrom numbers its messages, and some programs require that field.
    const line = "id" in message ? text : `{"id":${this.counts.all},${text.slice(1)}`;
    const isOfClient = isClient(from) || isClient(to);
    this.counts.all++;
    if (!isOfClient) this.counts.servers++;
    if (context.settings.logs.sent) context.caller.onLog(`sent ${line}`);
    this.gates.get(from)?.admitted.add(to);

    const packet = this.record(from, message, line);
    const isBetweenNodes = from !== to && this.nodes.has(from) && this.nodes.has(to);
    if (isBetweenNodes && random.chance(probabilities.loss)) {
      this.hits.loss++;
      packet.traced.fate = "lost";
    } else this.transmit(packet, isOfClient ? 0 : this.latencyMs());
    if (isBetweenNodes && random.chance(probabilities.duplicate)) {
      this.hits.duplicate++;
      this.transmit(this.record(from, message, line, true), this.latencyMs() + random.below(100));
    }
  }

  /** Holds back the messages to a node until `release`. */
  hold(node: string): void {
    this.gates.set(node, { admitted: new Set([setupClient]), waiting: [] });
  }

  release(node: string): void {
    const waiting = this.gates.get(node)?.waiting ?? [];
    this.gates.delete(node);
    for (const packet of waiting) this.deliver(packet);
  }

  private record(from: string, message: Message, line: string, isCopy = false): Packet {
    const body = line.length <= limits.tracedLength ? message.body : summaryOf(message.body, line);
    const sentAtMs = this.context.nowMs();
    const traced: TracedMessage = {
      from,
      to: message.dest,
      body,
      isCopy,
      sentAtMs,
      arrivedAtMs: null,
      fate: "pending",
    };
    this.trace.push(traced);
    return { message, line, traced };
  }

  private latencyMs(): number {
    const { latencyMs, latencyDistribution } = this.context.settings;
    const fraction = this.random.fraction();
    return Math.round(
      latencyMs *
        { constant: 1, uniform: 2 * fraction, exponential: -Math.log(1 - fraction) }[latencyDistribution],
    );
  }

  private transmit(packet: Packet, delayMs: number): void {
    this.bytesInTransit += bytesOf(packet);
    if (this.bytesInTransit > limits.bytesInTransit) this.flooded(packet, "too many messages are in transit");
    else if (delayMs === 0) this.deliver(packet);
    else setTimeout(() => this.deliver(packet), delayMs).unref();
  }

  private deliver(packet: Packet): void {
    const { context } = this;
    const { message, line, traced } = packet;
    const { from, to } = traced;
    if (context.signal.aborted) return;
    const gate = this.gates.get(to);
    if (gate && !gate.admitted.has(from)) return void gate.waiting.push(packet);
    this.bytesInTransit -= bytesOf(packet);
    const node = this.nodes.get(to);
    traced.fate = node ? this.deliverToNode(packet, node) : "delivered";
    if (traced.fate !== "lost") traced.arrivedAtMs = context.nowMs();
    if (traced.fate === "delivered" && context.settings.logs.received)
      context.caller.onLog(`received ${line}`);
    if (node) return;
    const service = this.services.get(to);
    if (!service) return this.onReply(from, message);
    const body = { ...service(message.src, message.body), in_reply_to: message.body["msg_id"] };
    // Two services would answer each other forever.
    this.send(to, { src: to, dest: this.services.has(message.src) ? from : message.src, body });
  }

  private deliverToNode(packet: Packet, node: Node): TracedMessage["fate"] {
    const { from, to } = packet.traced;
    const [left, right] = this.partition;
    if ((left.includes(from) && right.includes(to)) || (left.includes(to) && right.includes(from))) {
      this.hits.partition++;
      return "lost";
    }
    if (node.state === "down") return "to-crashed";
    if (node.write(packet.line)) return "delivered";
    // After a pause, the backlog is not the program's fault.
    if (!node.wasPaused) this.flooded(packet, `${to} does not read its messages as fast as they arrive`);
    return "lost";
  }

  private flooded({ traced: { from }, line }: Packet, symptom: string): void {
    const message = `The network is flooded: ${symptom}. The last one came from ${from}: ${quoted(line)}\nLook for a loop that sends without waiting, or for nodes that pass the same message back and forth.`;
    this.context.fail("flood", this.nodes.has(from) ? from : null, message);
  }
}

/** The first short fields of a long message, such as its type and term. */
function summaryOf(body: Body, line: string): Body {
  const isShort = (value: unknown) => typeof value !== "object" && String(value).length < 40;
  const fields = Object.entries({ type: "message", ...body }).filter((field) => field.every(isShort));
  // Without the copy, a slice of the line would keep all of it in memory.
  return {
    ...Object.fromEntries(structuredClone(fields.slice(0, 6))),
    size: `${Buffer.byteLength(line)} bytes`,
  };
}
