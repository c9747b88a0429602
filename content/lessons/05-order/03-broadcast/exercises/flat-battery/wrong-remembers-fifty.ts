/** A copy can arrive after any number of newer posts. Does the phone still recognize it then? */
import { effects } from "lightcone";

const { broadcast } = effects<Invitation>();

const onPost: Receiver = (screen, post, peers) => {
  if (screen.slice(-50).includes(post.text)) return [screen];
  const shown = [...screen, post.text];
  return [shown, ...broadcast(peers, post)];
};
