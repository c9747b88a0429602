import { type Message, type Work } from "lightcone/protocols/transfer";
import { effects } from "lightcone/simulation";

const { send, sync } = effects<Message, "again">();

/** Handles a job: returns the worker's next state, followed by its effects in order. */
const work: Work = ({ count, done }, { id }, queue) => [
  { count: count + 1, done },
  send(queue, { type: "Done", id }),
];
