import { fails, judge, overSeeds } from "lightcone/checkers/judge";
import { clog, drop, type Fault, type Run } from "lightcone/simulation";

const { view: _view, ..._picture } = priceTags;
const _service = { ...serviceWith(ifBIsSilent), view: _view, picture: _picture } as typeof service;
const _options = { nodes: 2, model, workload: uniqueValues, until: { timeMs: 2_000 } };

/** What A tells the client when its timer fires. */
const _types = ifBIsSilent({ type: "Copy", id: "w1-1", version: 1, value: 11 }).map(({ type }) => type);
const _tells = _types.includes("reply") ? "confirms" : _types.includes("refuse") ? "refuses" : "nothing";

/** Cuts the link in both directions or in one. */
const _anyCut = (seed: number): Fault[] => {
  const when = { atMs: startOf(seed), forMs: lengthOf(seed) };
  return [[cut(when.atMs, when.forMs)], [clog("B", "A", when)], [clog("A", "B", when)]][seed % 3]!;
};

const _everyWriteSucceeds = (faultsOf: (seed: number) => Fault[]) =>
  overSeeds(_service, _options, {
    count: 20,
    vary: (seed) => ({ faults: faultsOf(seed) }),
    wrong: ({ history }) =>
      history.some(({ kind }) => kind === "fail" || kind === "info")
        ? fails(
            "The link between A and B fails only briefly, but a write is refused or gets no answer in time",
            { reason: "unfinished" },
          )
        : null,
  });

judge({
  "every history is linearizable, in 60 runs with partitions": () =>
    overSeeds(_service, _options, {
      count: 60,
      vary: (seed) => ({ faults: _anyCut(seed) }),
      wrong(run) {
        const checked = { history: run.history, verdict: verdictOn(run as Run) };
        if (checked.verdict.kind !== "illegal") return null;
        return fails("the history is not linearizable", { reason: _tells, checked });
      },
    }),

  "every write succeeds if one message between the servers is lost": () =>
    _everyWriteSucceeds((seed) => [
      seed % 2 === 0 ? drop("A", "B", { nth: seed / 2 }) : drop("B", "A", { nth: (seed + 1) / 2 }),
    ]),

  "every write succeeds if the link is cut for 80 ms": () =>
    _everyWriteSucceeds((seed) => [cut(startOf(seed), 80)]),
});
