/** @like wrong-last-thousand */
import { type Message, type Work } from "lightcone/protocols/transfer";
import { effects } from "lightcone/simulation";

const { send, sync } = effects<Message, "again">();

const work: Work = ({ count, done }, { id }, queue) => {
  const next = done.includes(id) ? { count, done } : { count: count + 1, done: [...done, id].slice(-10_000) };
  return [next, sync(), send(queue, { type: "Done", id })];
};
