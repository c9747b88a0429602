import { type Message, type Work } from "lightcone/protocols/transfer";
import { effects } from "lightcone/simulation";

const { send, sync } = effects<Message, "again">();

/** The count and the ids are written together. Every answer waits for the write, even for a repeated job. */
const work: Work = (worker, { id }, queue) => {
  const isNew = !worker.done.includes(id);
  const next = isNew ? { count: worker.count + 1, done: [...worker.done, id] } : worker;
  return [next, sync(), send(queue, { type: "Done", id })];
};
