/** What a worker tells all others after a round. */
export type Report = {
  readonly status: Status;
  /** The states that it generated in this round. */
  readonly generated: number;
  /** Its memory, without the table of identities, which is the same in all workers. */
  readonly bytes: number;
  /** For each `sometimes` property: 1 if the worker has seen it hold, otherwise 0. */
  readonly reached: ArrayLike<number>;
  /** The identities that were new to it in this round, two words each, in the order in which it stored their states. */
  readonly claims: Int32Array;
};

const statuses = ["within a level", "at the end of a level", "at a limit", "at a violation"] as const;
export type Status = (typeof statuses)[number];

const headWords = 4;

/** A report as one typed array, which is cheap to send. */
export function packReport({ status, generated, bytes, reached, claims }: Report): Int32Array {
  const words = new Int32Array(headWords + reached.length + claims.length);
  words.set([statuses.indexOf(status), generated, Math.ceil(bytes / 1_000), reached.length]);
  words.set(reached, headWords);
  words.set(claims, headWords + reached.length);
  return words;
}

export function unpackReport(words: Int32Array): Report {
  const start = headWords + words[3]!;
  return {
    status: statuses[words[0]!]!,
    generated: words[1]!,
    bytes: 1_000 * words[2]!,
    reached: words.subarray(headWords, start),
    claims: words.subarray(start),
  };
}
