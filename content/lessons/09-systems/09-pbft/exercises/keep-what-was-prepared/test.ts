import { explore } from "lightcone/checkers";
import { fails, judge, overInputs } from "lightcone/checkers/judge";
import { type Certificate, standardRules, takeover, viewOf } from "lightcone/protocols/pbft";
import { simulate } from "lightcone/simulation";

/** A certificate as `takesOver` sees it, for a request that was prepared in this view. */
const _prepared = (view: number, value: string, seq = 1): Certificate => ({
  proposal: {
    vote: { by: "A", value: { phase: "pre-prepare", view, seq, digest: value } },
    request: { by: "c1", value: { timestamp: 1, operation: { f: "write", value } } },
  },
  prepares: [],
});

const _rules = { ...standardRules, tells, takesOver };
const _small = () => takeover(_rules, { hasCommitted: true });

function _stateOfD() {
  const {
    protocol,
    options: { nodes, model },
  } = _small();
  const start = simulate(protocol, { nodes, model, until: { timeMs: 0 } });
  return start.worldAt(start.metrics.events - 1).nodes.find(({ id }) => id === "D")!.state!;
}

/**
 * In the small scene, only D has executed y, so C's report hides whatever D leaves out. The scene in which both may execute y
 * is five times as large, and is needed only if D does not report y.
 */
const _scene = () =>
  tells(_stateOfD()).some((certificate) => viewOf(certificate) === 1) ? _small() : takeover(_rules);

const _drawing: Pick<ReturnType<typeof takeover>["protocol"], "view" | "picture"> = {
  view: ({ view, prepared, service }) => ({
    term: `view ${view}`,
    prepared: prepared[1] ? nameOf(prepared[1].proposal.request) : null,
    executed: service.seq > 0 ? String(service.machine) : null,
  }),
  picture: {
    label: (message, about) =>
      message.type === "ViewChange" ? "change the view" : plainWords(message, about),
  },
};

judge({
  "the order of the certificates does not matter": () => {
    const [x, y] = [_prepared(0, "x"), _prepared(1, "y")];
    const isSame = JSON.stringify(takesOver([x, y])) === JSON.stringify(takesOver([y, x]));
    return isSame || "The same two certificates lead to different requests if their order changes.";
  },

  "later-view": {
    sentence: "a request from view 1 is taken over instead of one from view 0",
    check() {
      const taken = JSON.stringify(takesOver([_prepared(0, "x"), _prepared(1, "y")]));
      return (
        taken === JSON.stringify(_prepared(1, "y").proposal.request) ||
        "x was prepared in view 0 and y in view 1, but y is not taken over."
      );
    },
  },

  "no order of events loses a committed request when view 2 begins, after x was prepared in view 0 and y in view 1":
    () => {
      const { protocol, options } = _scene();
      return explore({ ...protocol, ..._drawing }, options);
    },

  "clients get correct answers during each of the fifteen attacks": () => {
    const results = against({ tells, takesOver }, 1);
    const wrong = results.find(({ isRight, answered }) => !isRight || answered < 18);
    return (
      !wrong ||
      fails(`One replica ${wrong.attack}, and some answers are wrong or missing.`, { reason: "wrong" })
    );
  },

  "a number without a certificate gets no request": () =>
    takesOver([]) === null ||
    `Without a certificate, the result is ${JSON.stringify(takesOver([]))} instead of null.`,

  "the right request is taken over among many certificates and views": () =>
    overInputs(takesOver, (pick) => {
      const last = pick.integer(1, 120);
      const views = pick.shuffled([last, ...pick.list(0, 11, () => pick.integer(0, last - 1))]);
      const valueIn = (view: number) => (view === last ? "y" : "x");
      return {
        args: [views.map((view) => _prepared(view, valueIn(view)))],
        story: `The certificates are for ${views.map((view) => `${valueIn(view)} in view ${view}`).join(", ")}.`,
        check: (request) =>
          JSON.stringify(request) === JSON.stringify(_prepared(last, "y").proposal.request) ||
          "Your rule does not take over y.",
      };
    }),

  "a replica with many certificates leaves none out": () => {
    const state = _stateOfD();
    return overInputs(
      tells,
      (pick) => {
        let seq = 0;
        const all = pick.list(1, 300, () => _prepared(pick.integer(0, 1), "x", (seq += pick.integer(1, 2))));
        const numberOf = ({ proposal }: Certificate) => proposal.vote.value.seq;
        return {
          args: [{ ...state, prepared: Object.fromEntries(all.map((one) => [numberOf(one), one])) }],
          story: `A replica has certificates for ${all.length > 15 ? `${all.length} numbers` : `the numbers ${all.map(numberOf).join(", ")}`}.`,
          check(told) {
            const numbers = new Set(told.map(numberOf));
            const missing = all.find((one) => !numbers.has(numberOf(one)));
            return (
              !missing || `It does not report number ${numberOf(missing)}, from view ${viewOf(missing)}.`
            );
          },
        };
      },
      { count: 50 },
    );
  },
});
