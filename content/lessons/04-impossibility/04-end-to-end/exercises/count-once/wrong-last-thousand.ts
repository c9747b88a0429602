/** The queue may repeat a job after any number of others. When may the worker forget an id? */
import { type Message, type Work } from "lightcone/protocols/transfer";
import { effects } from "lightcone/simulation";

const { send, sync } = effects<Message, "again">();

const work: Work = (worker, { id }, queue) => {
  const isNew = !worker.done.includes(id);
  const next = isNew ? { count: worker.count + 1, done: [...worker.done, id].slice(-1000) } : worker;
  return [next, sync(), send(queue, { type: "Done", id })];
};
