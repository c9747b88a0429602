/** One post can be part of another, as “Lunch” is part of “Lunch?”. Does the phone compare whole posts? */
import { effects } from "lightcone";

const { broadcast } = effects<Invitation>();

const onPost: Receiver = (screen, post, peers) => {
  if (screen.join().includes(post.text)) return [screen];
  const shown = [...screen, post.text];
  return [shown, ...broadcast(peers, post)];
};
