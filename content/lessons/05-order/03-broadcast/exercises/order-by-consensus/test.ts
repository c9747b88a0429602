import { fails, judge, overInputs } from "lightcone/checkers/judge";
import { defineProtocol, simulate } from "lightcone/simulation";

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
const _simulate = (seed: number, protocol = _protocol) =>
  simulate(protocol, { ...anyDelays, nodes: [...friends, "Consensus"], seed });
const _runs = () => (_simulated ??= Array.from({ length: 25 }, (_, i) => _simulate(i + 1)));

/** A run in which this property is the first to break. Later violations are often only consequences. */
const _breaking = (property: string) =>
  _runs().find(({ violations }) =>
    violations.some((each) => each.property === property && each.event === violations[0]!.event),
  );

/** A table of posts would scroll, and hide the start of a screen. */
const _drawn = (run: ReturnType<typeof _simulate>) =>
  run.drawn({
    view: ({ screen, decisions }, { self }) =>
      self === "Consensus" ? { batches: decisions.length } : { screen: [...screen].join(", ") || "empty" },
    label: ({ type, instance }) => ({ Propose: `proposal ${instance}`, Decide: `batch ${instance}` })[type],
    narrate({ node, from, message, state }) {
      if (!message) return undefined;
      if (message.type === "Post") return `${node}'s phone stores “${message.text}”.`;
      const batch = `“${String(message.batch).replaceAll("+", ", ")}”`;
      if (message.type === "Propose") return `${from} proposes ${batch} as batch ${message.instance}.`;
      return `${node} learns that batch ${message.instance} is ${batch}, and shows “${[...state.screen].join(", ")}”.`;
    },
  });

/** The sentence gets the phone that has just broken the property, and all screens at that moment. */
function _keeps(property: string, sentence: (phone: number, screens: Texts[]) => string) {
  const run = _breaking(property);
  if (!run) return true;
  const { event } = run.violations[0]!;
  const screens = run.worldAt(event).nodes.map(({ state }) => state?.screen ?? []);
  // A run with a violation would be shrunk, and then might not fit the sentence.
  const shows = _simulate(_runs().indexOf(run) + 1, withConsensus(_script, { propose, decide }));
  return fails(sentence(run.trace.events.node.at(event), screens), { shows: _drawn(shows), event });
}

function _extraPost(phone: number, screens: Texts[]) {
  const extra = [...screens[phone]!].find(
    (text, i, screen) => !_all.includes(text) || screen.indexOf(text) < i,
  )!;
  return `${friends[phone]}'s phone shows “${extra}”${_all.includes(extra) ? " twice, although it was posted only once" : ", which nobody has posted"}.`;
}

function _disagreement(phone: number, screens: Texts[]) {
  const own = screens[phone]!;
  const other = screens.findIndex((screen) => !_startsWith(screen, own) && !_startsWith(own, screen));
  const place = own.findIndex((text, i) => text !== screens[other]![i]);
  return `The phones disagree about the order: post ${place + 1} is “${own[place]}” for ${friends[phone]}, but “${screens[other]![place]}” for ${friends[other]}.`;
}

const _numbered = (length: number) => Array.from({ length }, (_, i) => `post ${i + 1}`);

/** The final screen of a phone that shows some posts, has stored more, and wins every instance. */
function _continue(stored: string[], shown: number) {
  const added = stored.length - shown;
  let screen: Texts = stored.slice(0, shown);
  for (let instance = 0; instance <= added && screen.length <= stored.length; instance++) {
    const batch = propose([...stored], screen);
    if (batch.length === 0) break;
    screen = decide([...stored], screen, batch);
  }
  return screen;
}

function _showsOnce(posts: string[], screen: Texts) {
  const copies = Map.groupBy(screen, (text) => text);
  const wrong = posts.find((text) => copies.get(text)?.length !== 1);
  return wrong === undefined || `It shows "${wrong}" ${copies.get(wrong)?.length ?? 0} times.`;
}

const _alike = ["Yes", "yes", "Yes!", "Yes ", "Yes, at 10", "10", "1", "01", "0"];

judge({
  "in a short conversation, each post is delivered at most once, and nothing else is": () =>
    _keeps("each post is delivered at most once, and nothing else is", _extraPost),

  "a phone only adds posts at the end of its screen": () =>
    _keeps(
      "a delivery is final",
      (phone) => `${friends[phone]}'s phone moves or removes a post that it has already shown.`,
    ),

  "all phones deliver in the same order": () => _keeps("all phones deliver in the same order", _disagreement),

  "the phones stop proposing when all posts are delivered": () =>
    _runs().every(({ metrics }) => metrics.events < anyDelays.until.events) ||
    "They are still starting new instances when the test gives up.",

  "every phone delivers every post": () => {
    const run = _runs().find((each) => screensOf(each).some((screen) => screen.length < _all.length));
    if (!run) return true;
    const screens = screensOf(run);
    const phone = screens.findIndex((screen) => screen.length < _all.length);
    const missing = _all.find((text) => !screens[phone]!.includes(text));
    return fails(
      `“${missing}” was posted, but when the run ends, ${friends[phone]}'s phone doesn't show it.`,
      { shows: _drawn(run) },
    );
  },

  "a conversation of 120 posts is delivered once": () => {
    const verdict = _showsOnce(_numbered(120), _continue(_numbered(120), 0));
    return (
      verdict === true ||
      `A phone has stored 120 posts, and each batch that it proposes is decided. ${verdict}`
    );
  },
  "new posts are delivered once, even if the screen already shows up to 1,200": () =>
    overInputs(
      _continue,
      (pick) => {
        const shown = pick.integer(0, 1_200);
        const added = pick.integer(1, 3);
        const stored = _numbered(shown + added);
        return {
          args: [stored, shown],
          story: `A phone shows ${shown} of its ${shown + added} stored posts, and each batch that it proposes is decided.`,
          check: (screen) => _showsOnce(stored, screen),
        };
      },
      { count: 40 },
    ),
  "posts that resemble each other are all delivered": () =>
    overInputs(
      _continue,
      (pick) => {
        const stored = pick.shuffled(_alike).slice(0, pick.integer(2, _alike.length));
        const shown = pick.integer(0, stored.length - 1);
        return {
          args: [stored, shown],
          story: `A phone has stored ${JSON.stringify(stored)}, and shows the first ${shown}. Each batch that it proposes is decided.`,
          check: (screen) => _showsOnce(stored, screen),
        };
      },
      { count: 60 },
    ),
});
