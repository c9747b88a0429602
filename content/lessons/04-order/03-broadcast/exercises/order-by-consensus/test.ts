import { fails, judge } from "@lightcone/checkers/judge";
import { defineProtocol, simulate } from "@lightcone/simulation";

const _script = { Ann: ["red", "blue"], Bob: ["green"], Cem: ["dark red"] };
const _all = Object.values(_script).flat();
const _startsWith = (list: Texts, start: Texts) => start.every((text, i) => list[i] === text);

const _protocol = defineProtocol({
  ...withConsensus(_script, { propose, decide }),
  always: {
    "each post is delivered at most once, and nothing else is": (nodes) =>
      nodes.every(
        ({ state }) => _all.filter((text) => state.screen.includes(text)).length === state.screen.length,
      ),
    "all phones deliver in the same order": (nodes) =>
      nodes.every(({ state: a }) =>
        nodes.every(({ state: b }) => a.screen.length < b.screen.length || _startsWith(a.screen, b.screen)),
      ),
  },
  onStep: { "a delivery is final": (before, _event, after) => _startsWith(after.screen, before.screen) },
});

let _simulated: ReturnType<typeof _simulate>[] | null = null;
const _simulate = (seed: number) =>
  simulate(_protocol, { ...anyDelays, nodes: [...friends, "Consensus"], seed });
const _runs = () => (_simulated ??= Array.from({ length: 25 }, (_, i) => _simulate(i + 1)));

/** A run in which this property is the first to break. Later violations are often only consequences. */
const _breaking = (property: string) =>
  _runs().find(({ violations }) =>
    violations.some((each) => each.property === property && each.event === violations[0]!.event),
  );

function _keeps(property: string) {
  const run = _breaking(property);
  return !run || fails(`One run ends with these screens: ${_screens(run)}.`);
}

const _screens = (run: ReturnType<typeof _simulate>) =>
  screensOf(run)
    .map((screen, i) => `${friends[i]} (${screen.slice(0, 6).join(", ")}${screen.length > 6 ? ", …" : ""})`)
    .join(", ");

judge({
  "each post is delivered at most once, and nothing else is": () =>
    _keeps("each post is delivered at most once, and nothing else is"),

  "a phone only adds posts at the end of its screen": () =>
    !_breaking("a delivery is final") || "A phone removes or moves a post that it has already delivered.",

  "all phones deliver in the same order": () => _keeps("all phones deliver in the same order"),

  "the phones stop proposing when all posts are delivered": () =>
    _runs().every(({ metrics }) => metrics.events < anyDelays.until.events) || "They never stop.",

  "every phone delivers every post": () => {
    const run = _runs().find((each) => screensOf(each).some((screen) => screen.length < _all.length));
    return (
      !run ||
      fails(
        `One run ends with these screens: ${_screens(run)}. If that run also fails an earlier check, the picture shows the earlier mistake.`,
        { shows: run },
      )
    );
  },

  "a long conversation is delivered once": () => {
    const stored = Array.from({ length: 120 }, (_, i) => `post ${i + 1}`);
    let screen: Texts = [];
    for (let instance = 0; instance <= stored.length; instance++) {
      const batch = propose([...stored], screen);
      if (batch.length === 0) break;
      screen = decide([...stored], screen, batch);
      if (screen.length > stored.length) break;
    }
    const story = `A phone has stored ${stored.length} posts, and each batch that it proposes is decided.`;
    for (const text of stored) {
      const { length } = screen.filter((shown) => shown === text);
      if (length !== 1) return `${story} It shows "${text}" ${length} times.`;
    }
    return true;
  },
});
