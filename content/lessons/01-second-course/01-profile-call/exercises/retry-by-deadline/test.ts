import { judge, overInputs, type Picker } from "lightcone/checkers/judge";

const _play = (reply: 200 | 503 | "silence", limitMs: number) =>
  [1, 2, 3, 4, 5, 6].map((seed) =>
    playReplies(getWithin, [reply], { limitMs, seed, takesMs: reply === 200 ? 39 : 20 }),
  );

const _limits = Array.from({ length: 181 }, (_, i) => 20 + i);

/** The random numbers differ from one limit to the next. */
const _playEveryLimit = (reply: 200 | 503 | "silence") =>
  _limits.map((limitMs) =>
    playReplies(getWithin, [reply], { limitMs, seed: limitMs, takesMs: Math.min(39, limitMs - 6) }),
  );

const _playMixed = (replies: (200 | 503 | "silence")[], options: Parameters<typeof playReplies>[2]) =>
  playReplies(getWithin, replies, options);

function _pickReplies(pick: Picker) {
  const replies = pick.list(3, 3, () => pick.oneOf([503, "silence", 200]));
  const limitMs = pick.oneOf(_limits);
  const options = { limitMs, takesMs: pick.integer(10, 200), seed: pick.integer(1, 1_000) };
  return {
    args: [replies, options] as const,
    story: `limitMs is ${limitMs}.`,
    check: (played: ReturnType<typeof playReplies>) => judgePlays([played], endsLate),
  };
}

judge({
  "the function returns or throws within its limit": () =>
    judgePlays(
      [22, 47, 70, 110, 200].flatMap((limitMs) => [
        ..._play(503, limitMs),
        ..._play("silence", limitMs),
        ..._play(200, limitMs),
      ]),
      endsLate,
    ),
  "a healthy first answer is returned if the limit leaves time for it": () =>
    judgePlays([..._play(200, 45), ..._play(200, 110)], lacksUser),
  ...checksOfRetries(getWithin),
  "the function ends in time with every limit from 20 to 200 ms": () =>
    judgePlays([..._playEveryLimit("silence"), ..._playEveryLimit(503)], endsLate),
  "with every such limit, a healthy first answer is returned if it comes in time": () =>
    judgePlays(_playEveryLimit(200), lacksUser),
  "the function also ends in time if errors and silence alternate": () =>
    overInputs(_playMixed, _pickReplies, { count: 60 }),
});
