/**
 * No job is counted twice. But if the first answer is lost, the queue repeats the job forever and never receives
 * another answer. What should the worker do with a job that it finished long ago?
 */
import { type Message, type Work } from "lightcone/protocols/transfer";
import { effects } from "lightcone/simulation";

const { send, sync } = effects<Message, "again">();

const work: Work = (worker, { id }, queue) =>
  worker.done.includes(id)
    ? [worker]
    : [{ count: worker.count + 1, done: [...worker.done, id] }, sync(), send(queue, { type: "Done", id })];
