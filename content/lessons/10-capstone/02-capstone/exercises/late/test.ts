import { fails, judge } from "lightcone/checkers/judge";
import { agreement } from "lightcone/protocols/flood-set";

const _run = cities(late);
const _decisions = _run
  .worldAt(_run.metrics.events - 1)
  .nodes.flatMap(({ up, state }) => (up && state ? [state.inner.decision] : []));

const _outcome =
  _decisions.length === 3 && !_decisions.includes(null)
    ? `All three cities decide ${_decisions[0]}`
    : "No two cities decide differently";

judge({
  "no city crashes": () => {
    const other = late.find(({ kind }) => kind !== "delay" && kind !== "partition");
    if (!other) return true;
    return other.kind === "crash" || other.kind === "cutShort"
      ? fails("You crash a city, but you may only delay messages.", {
          reason: "a city fails",
        })
      : fails("You may only delay messages. Use `delay`, or `partition` with `forMs`.", {
          reason: "another fault",
        });
  },

  "every message arrives": () =>
    _run.metrics.delivered === _run.metrics.sent ||
    (late.some(({ kind }) => kind === "partition")
      ? "A message does not arrive before the end of the run. Use `forMs` to end the partition sooner."
      : "A message does not arrive before the end of the run."),

  "two cities decide differently": () =>
    _run.violations.some(({ property }) => property === agreement) ||
    fails(`${_outcome}, but you were to make two of them disagree.`, {
      reason: `all decide ${_decisions[0]}`,
      shows: drawnCities(_run).drawn({
        view({ inner: { W, decision } }, { states }) {
          const allAgree =
            decision !== null && Object.values(states).every(({ inner }) => inner.decision === decision);
          return {
            knows: W.join(" and "),
            decision: allAgree
              ? { value: decision, shouldBe: "different in one city" }
              : { decided: decision },
          };
        },
        narrate({ node, from, before, state: { inner } }) {
          if (from !== null) return `A message from ${from} reaches ${node}.`;
          return (
            before?.inner.decision === null &&
            inner.decision !== null &&
            `${node} knows ${inner.W.join(" and ")}, and decides ${inner.decision}.`
          );
        },
      }),
    }),
});
