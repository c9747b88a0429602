import { Mistake } from "@lightcone/simulation";
import { type AnyProtocol, isRecord, nameNodes, type Tagged } from "@lightcone/simulation/parts";
import type { Body, Message } from "../message.ts";
import { openProxy, originOf } from "./client-proxy.ts";
import { noDisk, openDisk } from "./disk.ts";
import { type Answer, type ClientRequest, Machine } from "./machine.ts";
import type { Timers } from "./timers.ts";

export type NodeOptions = {
  readonly protocol: AnyProtocol;
  /** The folder that outlasts the process. With null, the node stores nothing. */
  readonly folder: string | null;
  write(message: Message): void;
  log(line: string): void;
};

/** Starts the node that `init` names, and returns its handler of messages. The protocol sees the simulator's names: A, B, C. */
export function startNode(
  init: Message,
  { protocol, folder, write, log }: NodeOptions,
  timers: Timers,
): (message: Message) => void {
  const { node_id: src, node_ids: ids } = init.body;
  if (typeof src !== "string" || !Array.isArray(ids) || !ids.includes(src))
    throw new Mistake("The message init needs a node_id, and a list node_ids that contains it.");
  const cluster = nameNodes(ids.length, "init");
  const nameOf = (id: unknown) => cluster[ids.indexOf(id)];
  const self = nameOf(src)!;
  const send = (to: string, body: Body) => write({ src, dest: String(ids[cluster.indexOf(to)]), body });
  const respond = (to: Message, body: Body) =>
    write({ src, dest: to.src, body: { ...body, in_reply_to: to.body["msg_id"] } });

  // A redirect leads to another node or to a pause, so no step begins inside another one.
  const ask = (node: string, request: ClientRequest) =>
    node === self ? machine.request(request) : send(node, { type: "client_request", ...request });
  const proxy = openProxy({ self, cluster, timers, ask, respond });
  function answer(given: Answer): void {
    const origin = cluster.find((node) => node === originOf(given.id));
    if (origin === undefined)
      throw new Mistake(
        `${self} replied to the request "${given.id}", which no client made: use the id of a request.`,
      );
    if (origin === self) proxy.settle(self, given);
    else send(origin, { type: "client_reply", answer: given });
  }
  const disk = folder === null ? noDisk : openDisk(folder, src);
  const machine = new Machine(protocol, { self, cluster, disk, timers, send, answer });

  const storage =
    folder === null ? "no disk" : disk.found === null ? "an empty disk" : "the state on its disk";
  log(`${src} runs "${protocol.name}" as ${self}, with ${storage}.`);
  respond(init, { type: "init_ok" });
  machine.start();

  function fromClient(message: Message): void {
    const { type, msg_id: number, topology } = message.body;
    if (!Number.isSafeInteger(number) || Number(number) < 0)
      return log(`The node ignores a request of ${message.src}, because its msg_id is not a whole number.`);
    if (type !== "init" && type !== "topology") return proxy.accept(message);
    const neighbors = isRecord(topology) ? topology[message.dest] : null;
    if (Array.isArray(neighbors)) machine.neighbors = neighbors.flatMap((id) => nameOf(id) ?? []);
    respond(message, { type: `${type}_ok` });
  }

  return (message) => {
    const from = nameOf(message.src);
    const { body } = message;
    if (from === undefined) fromClient(message);
    else if (body.type === "client_request") machine.request(body as ClientRequest);
    else if (body.type === "client_reply") proxy.settle(from, body["answer"] as Answer);
    else machine.deliver(from, body as Tagged);
  };
}
