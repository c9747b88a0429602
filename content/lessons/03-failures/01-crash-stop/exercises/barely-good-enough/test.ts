import { fails, judge } from "lightcone/checkers/judge";
import { objectionsTo, type Suspicions } from "lightcone/protocols/failure-detectors";

const _history: Suspicions = {
  nodes: ["A", "B", "C"],
  crashedAtMs: { C: 300 },
  suspicions,
  endedAtMs: 2000,
};

const _objections = (name: "S" | "◇S" | "◇P") => Object.entries(objectionsTo(name, _history, 1000));

judge({
  "the list describes a possible run": () => {
    const stranger = suspicions
      .flatMap(({ by, of }) => [by, of])
      .filter((node) => !_history.nodes.includes(node));
    if (stranger.length > 0)
      return fails(`\`by\` and \`of\` must be A, B or C, not ${stranger[0]}.`, { reason: "stranger" });
    const suspecting = suspicions.map((one) => ({ ...one, untilMs: one.toMs ?? Infinity }));
    const itself = suspecting.find(({ by, of }) => by === of);
    if (itself) return `${itself.by} suspects itself.`;
    const never = suspecting.find(({ fromMs, untilMs }) => untilMs <= fromMs);
    if (never) return `${never.by} suspects ${never.of} for a time that does not end after it begins.`;
    const dead = suspecting.find(({ by, untilMs }) => untilMs > (_history.crashedAtMs[by] ?? Infinity));
    return !dead || `${dead.by} still suspects ${dead.of} after its own crash.`;
  },

  "the detector behaves like one of class ◇S": () => {
    const [first] = _objections("◇S");
    return !first || fails(`It does not have ${first[0]}: ${first[1]}.`, { reason: first[0] });
  },
  "it does not behave like one of class S": () =>
    _objections("S").length > 0 || "One correct node is never suspected, as S requires.",
  "it does not behave like one of class ◇P": () =>
    _objections("◇P").length > 0 || "From 1000 ms on, no correct node is suspected, as ◇P requires.",
});
