/** A copy can arrive after a newer one. What happens then to the orders that only the newer copy had? */
import { defineProtocol, effects } from "lightcone";

function leaderFollower(waitsFor = 1) {
  type Message = { type: "Copy"; id: string; orders: string[] } | { type: "Ack"; id: string };
  const { send, broadcast, reply } = effects<Message>();

  function confirm(id: string, acks: string[]) {
    const count = acks.filter((ack) => ack === id).length;
    if (count === waitsFor) return [reply(id, "done")];
    return [];
  }

  return defineProtocol<{ log: string[]; acks: string[] }, Message>({
    name: "leader and followers",
    init: () => [{ log: [], acks: [] }],
    onRequest({ log, acks }, { id, operation }, { peers }) {
      if (operation.f === "read") {
        const newest = log.at(-1) ?? "nothing";
        return [{ log, acks }, reply(id, newest)];
      }
      const { value } = operation;
      const next = { log: [...log, value], acks };
      const copies = broadcast(peers, { type: "Copy", id, orders: next.log });
      return [next, ...copies, ...confirm(id, acks)];
    },
    onMessage: {
      Copy({ acks }, { id, orders }, { from }) {
        const next = { log: orders, acks };
        return [next, send(from, { type: "Ack", id })];
      },
      Ack({ log, acks }, { id }) {
        const next = { log, acks: [...acks, id] };
        return [next, ...confirm(id, next.acks)];
      },
    },
  });
}
