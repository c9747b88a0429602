/**
 * The worker recognizes the repeated job and answers at once. But the write of the first copy may not be complete
 * yet. What happens if the worker crashes now?
 */
import { type Message, type Work } from "lightcone/protocols/transfer";
import { effects } from "lightcone/simulation";

const { send, sync } = effects<Message, "again">();

const work: Work = (worker, { id }, queue) => {
  const answer = send(queue, { type: "Done", id });
  if (worker.done.includes(id)) return [worker, answer];
  return [{ count: worker.count + 1, done: [...worker.done, id] }, sync(), answer];
};
