/**
 * The worker counts a repeated job twice. How could it recognize the job, even after a crash?
 */
import { type Message, type Work } from "lightcone/protocols/transfer";
import { effects } from "lightcone/simulation";

const { send, sync } = effects<Message, "again">();

const work: Work = ({ count, done }, { id }, queue) => [
  { count: count + 1, done },
  sync(),
  send(queue, { type: "Done", id }),
];
