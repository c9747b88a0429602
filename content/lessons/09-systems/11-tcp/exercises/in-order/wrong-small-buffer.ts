/** Any number of parts can overtake a lost one. Does B keep them all? */
import type { Receive } from "lightcone/protocols/tcp";

const receive: Receive = (receiver, part) => {
  const parts = [...receiver.early, part].sort((a, b) => a.seq - b.seq);
  let text = receiver.text;
  for (const { seq, letters } of parts) {
    if (seq <= text.length) text += letters.slice(text.length - seq);
  }
  return { text, early: parts.filter(({ seq }) => seq > text.length).slice(0, 64) };
};
