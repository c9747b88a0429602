/** B uses the early parts once the gap is closed. When do they leave `early`? */
import type { Receive } from "lightcone/protocols/tcp";

const receive: Receive = (receiver, part) => {
  const parts = [...receiver.early, part].sort((a, b) => a.seq - b.seq);
  let text = receiver.text;
  for (const { seq, letters } of parts) {
    if (seq <= text.length) text += letters.slice(text.length - seq);
  }
  return { text, early: part.seq > text.length ? parts : receiver.early };
};
