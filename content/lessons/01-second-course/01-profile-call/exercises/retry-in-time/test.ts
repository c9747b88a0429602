import { fails, judge, privateSeed } from "lightcone/checkers/judge";
import { defineServices } from "lightcone/services";
import { simulate } from "lightcone/simulation";

type _Reply = 200 | 404 | 503 | "silence";

/** One use of the answer. The service gives these replies in order, and then repeats the last one. */
function _play(replies: readonly _Reply[], { limitMs = 200, takesMs = 20, seed = 1 }) {
  const services = defineServices(
    {
      async front({ report }) {
        try {
          const value = await getWithin("http://users/7", limitMs);
          report({ role: "returned", value, endedAtMs: Math.floor(performance.now()) });
        } catch (error) {
          if (error instanceof TypeError || error instanceof ReferenceError) throw error;
          report({
            role: "threw",
            error: error instanceof Error ? error.name : String(error),
            endedAtMs: Math.floor(performance.now()),
          });
        }
      },
      users({ report }) {
        const callsAtMs: number[] = [];
        return async () => {
          const reply = replies[Math.min(callsAtMs.length, replies.length - 1)]!;
          callsAtMs.push(Math.floor(performance.now()));
          report({ callsAtMs });
          await sleep(reply === "silence" ? 60_000 : takesMs - 10);
          return reply === 200
            ? Response.json({ name: "Ann" })
            : Response.json("no user", { status: reply === 404 ? 404 : 503 });
        };
      },
    },
    { startDate: "2025-01-15" },
  );
  const run = simulate(services, {
    nodes: ["front", "users"],
    model: dataCenter,
    seed: privateSeed(seed),
    until: { timeMs: 1500 },
  });
  const [front, users] = run.worldAt(run.metrics.events - 1).nodes.map(({ state }) => state!);
  const callsAtMs: number[] = users!.callsAtMs ?? [];
  return {
    run,
    replies,
    takesMs,
    limitMs,
    ending:
      front!.role === "threw"
        ? `throws${front!.error === "Error" ? "" : ` ${front!.error}`}`
        : `returns ${front!.value?.name === "Ann" ? "the user" : JSON.stringify(front!.value)}`,
    callsAtMs,
    hasUser: front!.value?.name === "Ann",
    hasThrown: front!.role === "threw",
    endedAtMs: Number(front!.endedAtMs ?? Infinity),
  };
}

type _Played = ReturnType<typeof _play>;

const _seeds = [1, 2, 3, 4, 5, 6];
const _plays = (replies: readonly _Reply[], options: { limitMs?: number; takesMs?: number } = {}) =>
  _seeds.map((seed) => _play(replies, { ...options, seed }));

/** The input of a run, and what the answer did with it. */
function _story({ replies, takesMs, callsAtMs, ending, endedAtMs }: _Played) {
  const words = {
    200: `takes ${takesMs} ms to send the user`,
    404: "answers 404",
    503: "answers 503",
    silence: "stays silent",
  };
  const phases = replies.map((reply, i) => (reply === 200 && i > 0 ? "recovers" : words[reply]));
  if (phases[0] === phases[1]) phases.splice(0, 2, `${phases[0]} twice`);
  const service = new Set(replies).size === 1 ? words[replies[0]!] : phases.join(", then ");
  const calls = callsAtMs.length === 1 ? "1 call" : `${callsAtMs.length} calls`;
  const end = endedAtMs === Infinity ? "is still running after 1500 ms" : `${ending} after ${endedAtMs} ms`;
  return `The service ${service}. Your function makes ${calls} and ${end}`;
}

/** What is wrong with that story, for each reason. */
const _objections = ({ limitMs, replies }: _Played): Record<string, string> => ({
  "out of time": `but with limitMs = ${limitMs}, it has to get the user in that time`,
  "throws early": `although with limitMs = ${limitMs}, it still had time to get the user`,
  "other value": "but that isn't the user",
  "too many calls": `but it should have stopped at call ${replies.length}`,
  "does not throw": "but it must throw if no call succeeds",
  late: `but with limitMs = ${limitMs}, it has to end in that time`,
});

/** The picture opens when the function ends or, if it makes too many calls, at the last one. */
function _pictureOf({ run, ending, replies, callsAtMs: all }: _Played, reason?: string) {
  const most = reason === "too many calls" ? replies.length : Infinity;
  const end = run.trace.events.state.findIndex((state) =>
    all.length > most
      ? Object(state).callsAtMs?.length === all.length
      : Object(state).endedAtMs !== undefined,
  );
  const counted = (calls: number) => (calls > most ? { value: calls, shouldBe: `at most ${most}` } : calls);
  const shows = run.drawn({
    view: ({ role = "waiting", callsAtMs = [] }, { self }) =>
      self === "front" ? { role } : { calls: counted(callsAtMs.length) },
    label: ({ type, status }) => (type === "Call" ? "call" : status === 200 ? "answer" : `error ${status}`),
    narrate({ node, message, before, state, timeMs }) {
      const when = `At ${Math.floor(timeMs)} ms,`;
      if (node === "users")
        return message !== null && `${when} call ${state.callsAtMs.length} reaches the service.`;
      if (state.role !== before?.role) return `${when} your function ${ending}.`;
      return message !== null && `${when} an answer with status ${message.status} arrives.`;
    },
  });
  return { shows, event: end < 0 ? undefined : end };
}

/** Fails with the first run for which there is a reason. */
function _all(plays: readonly _Played[], reasonOf: (played: _Played) => string | false) {
  for (const played of plays) {
    const reason = reasonOf(played);
    if (reason)
      return fails(`${_story(played)}, ${_objections(played)[reason]}.`, {
        reason,
        ..._pictureOf(played, reason),
      });
  }
  return true;
}

function _lacksUser({ hasUser, hasThrown, endedAtMs, limitMs, takesMs }: _Played) {
  if (hasUser) return false;
  if (endedAtMs + takesMs > limitMs) return "out of time";
  return hasThrown ? "throws early" : "other value";
}
const _callsMoreThan =
  (most: number) =>
  ({ callsAtMs }: _Played) =>
    callsAtMs.length > most && "too many calls";

const _troubles = [503, "silence"] as const;
const _twoTroubles = _troubles.flatMap((first) => _troubles.map((second) => [first, second]));
const _notFound = () =>
  [[], [503] as const, ["silence"] as const].map((before) => _play([...before, 404], {}));
const _broken = (limitMs: number) =>
  _twoTroubles.flatMap((before) => _troubles.map((last) => _play([...before, last], { limitMs })));

judge({
  "one call is enough if the service answers within 40 ms": () =>
    _all(
      [
        _play([200], { takesMs: 20 }),
        _play([200], { takesMs: 39 }),
        _play([200], { limitMs: 45, takesMs: 39 }),
      ],
      (played) => _lacksUser(played) || _callsMoreThan(1)(played),
    ),

  "the third call succeeds after two answers of 503": () => _all(_plays([503, 503, 200]), _lacksUser),

  "the third call succeeds after two calls without an answer": () =>
    _all(_plays(["silence", "silence", 200]), _lacksUser),

  "a broken service gets at most three calls": () => _all(_broken(1000), _callsMoreThan(3)),

  "a call that was answered with 404 is not repeated": () =>
    _all(_notFound(), (played) => _callsMoreThan(played.replies.length)(played)),

  "the function throws if no call succeeds": () =>
    _all([..._notFound(), ..._broken(200)], ({ hasThrown }) => !hasThrown && "does not throw"),

  // A timer waits at least 1 ms, and the clock counts whole milliseconds.
  "the function ends within its limit": () =>
    _all(
      [22, 47, 70, 110, 200].flatMap((limitMs) => [
        ..._plays([503], { limitMs }),
        ..._plays(["silence"], { limitMs }),
        ..._broken(limitMs),
        _play([200], { limitMs, takesMs: 39 }),
      ]),
      ({ endedAtMs, limitMs }) => endedAtMs > limitMs + 2 && "late",
    ),

  "clients that fail together retry at different times": () => {
    for (const replies of _twoTroubles) {
      const plays = _plays(replies);
      for (const retry of [1, 2]) {
        const retried = plays.filter(({ callsAtMs }) => callsAtMs.length > retry);
        if (retried.length < 2) {
          const played = plays.find((one) => !retried.includes(one))!;
          return fails(`${_story(played)}, but it should have tried three times.`, {
            reason: "no retry",
            ..._pictureOf(played),
          });
        }
        const gaps = retried.map(({ callsAtMs }) => callsAtMs[retry]! - callsAtMs[retry - 1]!);
        if (new Set(gaps).size === 1)
          return fails(
            `In ${retried.length} runs, retry ${retry} always comes exactly ${gaps[0]} ms after the failed call, but the pause should be random.`,
            { reason: "same pause", ..._pictureOf(retried[0]!) },
          );
      }
    }
    return true;
  },

  "the first healthy answer is returned, whichever failures come before it": () =>
    _all(
      [
        ..._troubles.flatMap((trouble) => _plays([trouble, 200], { takesMs: 39 })),
        ..._plays([503, "silence", 200]),
        ..._plays(["silence", 503, 200]),
      ],
      (played) => _lacksUser(played) || _callsMoreThan(played.replies.length)(played),
    ),
});
