import { fails, judge } from "lightcone/checkers/judge";
import { type Front, type Options, profileCall, shop, underLoad } from "lightcone/protocols/profile-call";
import { simulate } from "lightcone/simulation";

const _services: Options["services"] = ["user", "preferences", "history"].map((name) => ({
  name,
  replicas: [`${name} 1`, `${name} 2`],
  isRequired: required.includes(name),
  writes: false,
}));
const _work: Options["work"] = [
  { weight: 97, takes: { exponentialMs: 15 }, isOk: true },
  { weight: 2, takes: { afterMs: 400 }, isOk: true },
  { weight: 1, takes: { afterMs: 5 }, isOk: false },
];
const _rest = {
  services: _services,
  work: _work,
  budget: { earned: 0.2, saved: 10 },
  backoff: { policy: "full jitter", baseMs: 5, capMs: 20 },
} as const;

// Deleting a setting leaves it as in the starter. The library's defaults would solve the exercise.
const _options = {
  ...program,
  order: program.order ?? "sequential",
  deadlineMs: program.deadlineMs ?? null,
  timeoutMs: program.timeoutMs ?? 10_000,
  tries: program.tries ?? 1,
  ..._rest,
};

const _used = { ...shop, ..._options };
const _missing = (["order", "deadlineMs", "timeoutMs", "tries", "hedgeMs"] as const)
  .filter((name) => !Object.is(program[name], _used[name]))
  .map((name) => `${name}: ${JSON.stringify(_used[name])}`);

/** A failure that names the values that are not the answer's own. */
const _fails = (says: string, reason: string | null = null) =>
  fails(
    _missing.length === 0
      ? says
      : `${says} Your program leaves out settings, so the test used { ${_missing.join(", ")} }.`,
    { reason },
  );

/** Two runs of 300 pages each, with one page per second. */
const _runs = [1, 2].map((seed) =>
  simulate(profileCall(_options), underLoad(_options, { pages: 300, everyMs: 1_000, seed })),
);

/** Every call takes 400 ms, and a page may use all retries that were saved. */
const _worst = simulate(
  profileCall({
    ..._options,
    work: [{ weight: 1, takes: { afterMs: 400 }, isOk: true }],
    budget: { earned: 10, saved: 10 },
  }),
  underLoad(_options, { pages: 5, everyMs: 10_000, seed: 1 }),
);

const _endedIn = (runs: typeof _runs) =>
  runs.flatMap(({ history }) => {
    const began = new Map(history.filter(({ kind }) => kind === "invoke").map(({ id, at }) => [id, at]));
    return history
      .filter(({ kind }) => kind !== "invoke")
      .map(({ id, kind, at }) => ({ isOk: kind === "ok", ms: (at - began.get(id)!) / 1000 }));
  });
const _ended = _endedIn(_runs);
const _times = _ended.map(({ ms }) => ms).sort((a, b) => a - b);
const _sent = _runs.map((run) => (run.worldAt(run.metrics.events - 1).nodes[0]!.state as Front).sent);

/** The reason why too many pages fail. */
const _whyNone = () => {
  const { tries, timeoutMs, deadlineMs } = _options;
  if (tries < 2) return "one try";
  return deadlineMs !== null && deadlineMs - timeoutMs < 40 ? "late" : "hasty";
};

judge({
  "no page is shown without its user": () => required.includes("user") || "Some pages do not show the user.",

  "99 of 100 pages take less than 200 ms": () => {
    const ms = _times[Math.floor(0.99 * _times.length)]!;
    return ms < 200 || _fails(`One page in 100 takes ${Math.round(ms)} ms or longer.`);
  },

  "99 of 100 pages succeed": () => {
    const share = _ended.filter(({ isOk }) => isOk).length / _ended.length;
    return share >= 0.99 || _fails(`Only ${(100 * share).toFixed(1)} of 100 succeed.`, _whyNone());
  },

  "no page takes longer than 250 ms": () => {
    const longest = _times.at(-1)!;
    if (longest > 250) return _fails(`One page takes ${Math.round(longest)} ms.`);
    const worst = Math.max(..._endedIn([_worst]).map(({ ms }) => ms));
    return worst <= 250 || _fails(`A page takes ${Math.round(worst)} ms if every call is slow.`);
  },

  "retries and hedged requests add at most 5% to the calls": () => {
    const more = _sent.reduce((sum, { retries, hedges }) => sum + retries + hedges, 0) / (3 * _ended.length);
    return more <= 0.05 || _fails(`They add ${(100 * more).toFixed(1)} %.`);
  },

  "the order is sequential or parallel": () =>
    [undefined, "sequential", "parallel"].includes(program.order) || `It is ${program.order}.`,
});
