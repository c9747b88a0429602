import { explore } from "@lightcone/checkers";
import { fails, judge } from "@lightcone/checkers/judge";
import { castroAndLiskovsRules, type Certificate, takeover, viewOf } from "@lightcone/protocols/pbft";
import { simulate } from "@lightcone/simulation";

/** A certificate as `takesOver` sees it, for a request that was prepared in this view. */
const _prepared = (view: number, value: string): Certificate => ({
  proposal: {
    vote: { by: "A", value: { phase: "pre-prepare", view, seq: 1, digest: value } },
    request: { by: "c1", value: { timestamp: 1, operation: { f: "write", value } } },
  },
  prepares: [],
});

/**
 * In the small scene, only D has executed y, so C's report hides whatever D leaves out. The scene in which both may execute y
 * is five times as large, and is needed only if D does not report y.
 */
const _scene = () => {
  const rules = { ...castroAndLiskovsRules, tells, takesOver };
  const small = takeover(rules, { hasCommitted: true });
  const { nodes, model } = small.options;
  const start = simulate(small.protocol, { nodes, model, until: { timeMs: 0 } });
  const { state } = start.worldAt(start.metrics.events - 1).nodes.find(({ id }) => id === "D")!;
  return tells(state!).some((certificate) => viewOf(certificate) === 1) ? small : takeover(rules);
};

judge({
  "the order of the certificates does not matter": () => {
    const [x, y] = [_prepared(0, "x"), _prepared(1, "y")];
    const isSame = JSON.stringify(takesOver([x, y])) === JSON.stringify(takesOver([y, x]));
    return isSame || "The same two certificates lead to different requests if their order changes.";
  },

  "later-view": {
    sentence: "the request that was prepared in the latest view is taken over",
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
      return explore(protocol, options);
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
});
