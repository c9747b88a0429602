/** Any number of posts can overtake a late message. Does a phone keep all of them until their turn comes? */
import { defineProtocol, effects } from "lightcone/simulation";

/** The number that is due, and the texts that have arrived. */
type Inbox = { next: number; texts: Record<number, string> };
type ChatState = {
  screen: string[];
  written: number; // how many posts this phone has submitted
  ordered: number; // how many it has numbered as the sequencer
  inboxes: Record<string, Inbox>;
};
type ChatMessage = { type: "Submit"; n: number; text: string } | { type: "Show"; n: number; text: string };

// A handler returns the next state,
// followed by effects such as _do.send(to, message).
const _do = effects<ChatMessage>();

/** Puts a text into an inbox, and returns all that are now due. */
function _inOrder(state: ChatState, name: string, n: number, text: string): [ChatState, string[]] {
  const inbox = state.inboxes[name] ?? { next: 0, texts: {} };
  if (n > inbox.next + 64) return [state, []];
  const texts = { ...inbox.texts, [n]: text };
  const due: string[] = [];
  let next = inbox.next;
  while (next in texts) {
    due.push(texts[next]!);
    next++;
  }
  const inboxes = { ...state.inboxes, [name]: { next, texts } };
  return [{ ...state, inboxes }, due];
}

const groupChat = defineProtocol<ChatState, ChatMessage>({
  name: "group chat",
  init: () => [{ screen: [], written: 0, ordered: 0, inboxes: {} }],
  onRequest(state, request, context) {
    const { text } = request.operation as { text: string };
    const sequencer = context.cluster[0]!;
    const n = state.written;
    const submit = _do.send(sequencer, { type: "Submit", n, text });
    return [{ ...state, written: n + 1 }, submit];
  },
  onMessage: {
    Submit(before, post, { from, cluster }) {
      const [state, due] = _inOrder(before, from, post.n, post.text);
      const shows = due.flatMap((text, i) => {
        const n = state.ordered + i;
        return _do.broadcast(cluster, { type: "Show", n, text });
      });
      const ordered = state.ordered + due.length;
      return [{ ...state, ordered }, ...shows];
    },
    Show(before, { n, text }) {
      const [state, due] = _inOrder(before, "sequencer", n, text);
      return [{ ...state, screen: [...state.screen, ...due] }];
    },
  },
});
