import { judge } from "lightcone/checkers/judge";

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
});
