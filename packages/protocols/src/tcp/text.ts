/**
 * TCP's receiver as an exercise. A sends a text in parts, of which some are lost, duplicated or too early. It sends
 * unacknowledged letters again, possibly cut at other places. The caller writes the function that receives them at B.
 */
import { defineProtocol, effects } from "@lightcone/simulation";

/** Some letters of the text, and the position of the first one, starting at 0. */
export type Part = { readonly seq: number; readonly letters: string };

/** B's part of the text so far, and parts that arrived too early. */
export type Receiver = { readonly text: string; readonly early: readonly Part[] };
export type Receive = (receiver: Receiver, part: Part) => Receiver;

type Message = ({ readonly type: "Part" } & Part) | { readonly type: "Ack"; readonly next: number };
type Party = Receiver & { readonly acknowledged: number };

const { send, setTimer } = effects<Message, "silence">();
const silence = setTimer("silence", { afterMs: 100 });

const hasPrefix = "B has a beginning of the text";

const lettersAtFirst = 6;
const lettersAgain = 10;

/**
 * A sends the text to B, which receives it with `receive`.
 *
 * @example
 * // This receiver drops every part, so the sender repeats the text.
 * simulate(textStream((receiver) => receiver), {
 *   nodes: 2,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
 *   until: { timeMs: 300 },
 * });
 */
export function textStream(receive: Receive, text = "We attack at dawn. Bring the long ladders.") {
  const part = (seq: number, length: number) =>
    send("B", { type: "Part", seq, letters: text.slice(seq, seq + length) });
  const starts = Array.from(
    { length: Math.ceil(text.length / lettersAtFirst) },
    (_, i) => i * lettersAtFirst,
  );

  return defineProtocol<Party, Message, "silence">({
    name: "a text in parts",
    view: (party, { self }) => ({
      text: self === "A" ? text : party.text,
      early: party.early.length === 0 ? undefined : { queue: party.early.map(({ letters }) => letters) },
    }),
    label: (message) => (message.type === "Part" ? `“${message.letters}”` : `Ack(${message.next})`),
    init({ self }) {
      const party: Party = { text: "", early: [], acknowledged: 0 };
      return self === "A" ? [party, ...starts.map((seq) => part(seq, lettersAtFirst)), silence] : [party];
    },
    onMessage: {
      Part({ acknowledged, ...receiver }, { seq, letters }, { from }) {
        const { text, early } = receive(receiver, { seq, letters });
        return [{ text, early, acknowledged }, send(from, { type: "Ack", next: text.length })];
      },
      Ack: (party, { next }) => [{ ...party, acknowledged: Math.max(party.acknowledged, next) }],
    },
    onTimer: {
      silence: (party) =>
        party.acknowledged < text.length ? [party, part(party.acknowledged, lettersAgain), silence] : [party],
    },
    always: { [hasPrefix]: ([, b]) => text.startsWith(b!.state.text) },
    explain: { [hasPrefix]: ([, b]) => `B reads “${b!.state.text}”, which is not how A's text begins.` },
    sometimes: { "B has all of the text": ([, b]) => b!.state.text === text },
  });
}
