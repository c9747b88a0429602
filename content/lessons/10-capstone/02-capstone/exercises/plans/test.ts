import { fails, judge } from "lightcone/checkers/judge";
import {
  boundOf,
  entryOf,
  execution,
  type Failures,
  type Setting,
  type Timing,
  verdictOf,
} from "lightcone/matrix";

/** The assumptions about timing and failures, in words. */
const _hopes = {
  messages: "that messages are always on time",
  nodes: "that no node is ever paused",
  forever: "that the network gets better one day",
};
const _allows: Record<Timing, readonly (keyof typeof _hopes)[]> = {
  synchronous: [],
  "late messages": ["messages"],
  "slow nodes": ["nodes"],
  "late messages, slow nodes": ["messages", "nodes"],
  asynchronous: ["messages", "forever", "nodes"],
};
const _trusts: readonly (readonly [Failures, string])[] = [
  ["crash", "that failed nodes are only silent"],
  ["omission", "that no node lies"],
  ["signed lies", "that nobody can forge signatures"],
  ["lies", "nothing"],
];
const _rank = (failures: Failures) => _trusts.findIndex(([name]) => name === failures);

/** An assumption of the plan that is false in this system; null if there is none. */
const _hopeOf = (plan: Setting, world: Setting): string | null => {
  const hope = _allows[world.timing].find((lateness) => !_allows[plan.timing].includes(lateness));
  if (hope) return _hopes[hope];
  return _rank(plan.failures) < _rank(world.failures) ? _trusts[_rank(plan.failures)]![1] : null;
};

/** The number of machines that this system needs. */
const _machines = (world: Setting, failing: number) =>
  ({ t: 1, "2t + 1": 2, "2t to 2t + 1": 2, "3t + 1": 3, infinity: Infinity })[boundOf(world)] * failing + 1;

/** The result of the protocol in this system. A node that may lie may also be silent, so milder failures count, too. */
const _fateOf = (protocol: string, world: Setting) => {
  const among = (failures: Failures) => entryOf({ ...world, protocol, failures, fewer: false });
  const own = among(world.failures);
  if (!own) return { entry: own, verdict: "needs signatures, and this system has none" };
  if (verdictOf(own) !== "not broken") return { entry: own, verdict: verdictOf(own) };
  const milder = _trusts.slice(0, _rank(world.failures)).map(([failures]) => among(failures));
  const entry = milder.find((each) => each?.safety && each.nodes === own.nodes) ?? own;
  return { entry, verdict: verdictOf(entry) };
};
const _holds = (protocol: string, world: Setting) => _fateOf(protocol, world).verdict.startsWith("holds");

const _inWords = (protocol: string, verdict: string) => {
  if (verdict === "not broken")
    return `none of our attacks has broken ${protocol}, but there is no proof that it works`;
  if (verdict === "disagrees") return `${protocol} lets two nodes decide differently`;
  if (verdict !== "may never end") return `${protocol} ${verdict}`;
  return `${protocol} may never decide, because some order of messages prevents it forever (FLP)`;
};

/** The same as a verdict, with an execution that shows it if there is one. */
const _harm = (before: string, protocol: string, world: Setting, reason: string) => {
  const { entry, verdict } = _fateOf(protocol, world);
  const isShown = entry && (entry.safety ?? (entry.liveness !== "FLP" && entry.liveness));
  const says = `${before}${_inWords(protocol, verdict)}.`;
  return fails(says, { reason, ...(isShown ? { shows: execution(entry) } : {}) });
};

const _suits = (name: string, world: Setting, failing: number) => () => {
  const plan = plans[name];
  if (!plan) return "There is no plan for this system.";
  const hope = _hopeOf(plan, world);
  if (hope) {
    const believers = [plan.protocol, "FloodSet", "Dolev-Strong", "OM(t)", "One witness", "Raft", "PBFT"];
    const victim = believers.find((protocol) => _holds(protocol, plan) && !_holds(protocol, world));
    const others = victim === plan.protocol ? "" : `Somebody who reads your plan may choose ${victim}. `;
    if (victim)
      return _harm(
        `Your plan for ${name} assumes ${hope}, but nobody guarantees that. ${others}In this system, `,
        victim,
        world,
        hope,
      );
    if (_holds(plan.protocol, world))
      return fails(
        `You assume ${hope}, but nobody guarantees this. ${plan.protocol} does not rely on it. But somebody who reads your plan may choose a protocol that does.`,
        { reason: hope },
      );
  }
  if (!_holds(plan.protocol, world))
    return _harm(
      `For ${name}, you chose a protocol that doesn't fit: `,
      plan.protocol,
      world,
      `${plan.protocol} does not hold`,
    );
  if (!_holds(plan.protocol, plan))
    return _harm(
      `Your protocol would work for ${name}. But under your plan's own assumptions, `,
      plan.protocol,
      plan,
      "not even as planned",
    );
  const [planned, enough] = [_machines(plan, failing), _machines(world, failing)];
  if (planned === Infinity && enough < Infinity)
    return fails(
      "Your plan does not use the bound that this system has. Without a bound, only protocols with random choices always reach a decision.",
      {
        reason: "no bound",
      },
    );
  return (
    planned <= enough ||
    fails(
      `Your plan prepares for problems that this system cannot have. It needs ${planned} machines, and ${enough} are enough.`,
      {
        reason: "too many machines",
      },
    )
  );
};

judge({
  "the primary": _suits("the primary", { timing: "late messages", failures: "crash" }, 1),
  "the engines": _suits("the engines", { timing: "synchronous", failures: "crash" }, 2),
  "the signals": _suits("the signals", { timing: "synchronous", failures: "lies" }, 1),
  "the satellites": _suits("the satellites", { timing: "synchronous", failures: "signed lies" }, 2),
  "the seats": _suits("the seats", { timing: "late messages", failures: "signed lies" }, 1),
  "the buoys": _suits("the buoys", { timing: "asynchronous", failures: "crash" }, 1),
});
