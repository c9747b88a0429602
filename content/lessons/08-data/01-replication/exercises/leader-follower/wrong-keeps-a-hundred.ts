/** B may have to replace A at any time. Which of the confirmed orders may it forget? */
import { defineProtocol, effects } from "lightcone";

function leaderFollower(waitsFor = 1) {
  type Message = { type: "Copy"; id: string; value: string } | { type: "Ack"; id: string };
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
      const copies = broadcast(peers, { type: "Copy", id, value });
      return [next, ...copies, ...confirm(id, acks)];
    },
    onMessage: {
      Copy({ log, acks }, { id, value }, { from }) {
        const next = { log: [...log, value].slice(-100), acks };
        return [next, send(from, { type: "Ack", id })];
      },
      Ack({ log, acks }, { id }) {
        const next = { log, acks: [...acks, id] };
        return [next, ...confirm(id, next.acks)];
      },
    },
  });
}
