/** @like wrong-only-the-first-post */
import { effects } from "lightcone";

const { broadcast } = effects<Invitation>();

const onPost: Receiver = (screen, post, peers) => {
  if (screen.includes(post.text)) return [screen];
  const shown = [...screen, post.text];
  return [shown, ...broadcast(screen.length < 20 ? peers : [], post)];
};
