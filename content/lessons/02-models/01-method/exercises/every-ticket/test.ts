import { fails, judge, overInputs, type Picker } from "lightcone/checkers/judge";
import { type NodeView, simulate, synchronous, systemModel } from "lightcone/simulation";

const _slow = systemModel({ timing: synchronous({ deltaMs: 200 }) });
const _nodes = ["Office", "Ann", "Bob", "Carl", "Dora", "Emil"];

type _Nodes = readonly NodeView<Owner>[];
const _property = "the alarm rings exactly when a ticket is not in the book";
const _violated = `“${_property}” is violated.`;

const _bookIn = ([office]: _Nodes) => office!.state;
const _ticketsIn = ([, ...customers]: _Nodes) =>
  customers.filter(({ id, state }) => state === id).map(({ id }) => id);
const _isWell: typeof isBooked = (book, tickets) => tickets.every((customer) => customer === book);

function _explain(nodes: _Nodes) {
  const book = _bookIn(nodes);
  const tickets = _ticketsIn(nodes);
  const holders = `${tickets.join(" and ") || "nobody"} ${tickets.length > 1 ? "hold" : "holds"} a ticket`;
  const facts = `The book ${book === null ? "is empty" : `names ${book}`} while ${holders}.`;
  return _isWell(book, tickets)
    ? `${facts} Nothing is wrong with that, but your property raises the alarm.`
    : `${facts} That calls for an alarm, but your property says that all is well.`;
}

/** One morning, watched by a property of book and tickets. */
const _watched = (isWell: typeof isBooked) => (seed: number) => {
  const always = { [_property]: (nodes: _Nodes) => isWell(_bookIn(nodes), _ticketsIn(nodes)) };
  const explain = { [_property]: _explain };
  return simulate({ ...nightTrain, always, explain }, { nodes: _nodes, model: _slow, seed });
};
const _alarm = (run: ReturnType<typeof morning>) => run.violations[0]?.event ?? null;
const _yours = _watched(isBooked);
const _truth = _watched(_isWell);

// These runs fail where the answer is wrong, so they still show its mistake after they are shrunk.
const _falseAlarm = _watched((book, tickets) => !_isWell(book, tickets) || isBooked(book, tickets));
const _missedAlarm = _watched((book, tickets) => _isWell(book, tickets) || !isBooked(book, tickets));

const _mornings = Array.from({ length: 200 }, (_, i) => {
  const seed = i + 1;
  return { seed, expected: _alarm(_truth(seed)), given: _alarm(_yours(seed)) };
});
const _bad = _mornings.filter(({ expected }) => expected !== null);

const _names = ["Anna", "Ann", "ann", "Joanna", "Ann Lee", "Änn", "Bob", "Bo", "null", "constructor"];

const _isQuiet: typeof _isWell = (book, tickets) => Boolean(isBooked(book, tickets));

function _pickMoment(pick: Picker) {
  const names = pick.shuffled(_names);
  const book = names[0]!;
  const strangers = names.slice(1, 1 + pick.integer(0, names.length - 1));
  const tickets = pick.shuffled([...strangers, ...pick.oneOf<string[]>([[], [book]])]);
  return {
    args: [book, tickets] as const,
    story: `The book names "${book}", and the tickets are ${JSON.stringify(tickets)}.`,
    check: (isQuiet: boolean) =>
      isQuiet === (strangers.length === 0) ||
      `Your property ${isQuiet ? "says that all is well" : "raises the alarm"}.`,
  };
}

judge({
  "there is no alarm on a morning on which all is well": () => {
    const wrong = _mornings.find(({ expected, given }) => expected === null && given !== null);
    return !wrong || fails(_violated, { reason: "false alarm", shows: _falseAlarm(wrong.seed) });
  },

  "there is an alarm on every bad morning": () => {
    const missed = _bad.filter(({ given }) => given === null);
    if (missed.length === 0) return true;
    const reason = missed.length === _bad.length ? "silent on all" : "silent on some";
    return fails(_violated, { reason, shows: _missedAlarm(missed[0]!.seed) });
  },

  "if the alarm rings at all on a bad morning, it is not late": () => {
    const late = _bad.find(({ expected, given }) => given !== null && given > expected!);
    return !late || fails(_violated, { reason: "late", shows: _missedAlarm(late.seed) });
  },

  "the alarm is also right with other names, and with more tickets": () => overInputs(_isQuiet, _pickMoment),
});
