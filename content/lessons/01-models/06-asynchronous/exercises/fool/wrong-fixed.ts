/** A can always pick a longer timeout. How can your delay be too long for _every_ one of them? */
const pongTakes = (timeoutMs: number) => 5000;
