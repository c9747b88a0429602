import {
  defineDrill,
  type DrillCase,
  type DrillRandom,
  eventSketch,
  field,
  listed,
} from "lightcone/checkers/drill";

const nodes = ["A", "B", "C"];

/** `past` is the smallest consistent cut with the event, which is also its vector clock. */
type Event = { name: string; node: string; number: number; past: Cut };
type Message = { name: string; from: Event; to: Event };
type Run = { events: Event[]; messages: Message[] };
/** How many events of each node are before the cut. */
type Cut = readonly number[];

const eventsAt = (events: Event[], node: string) => events.filter((event) => event.node === node);
const isBefore = (cut: Cut, { node, number }: Event) => number <= cut[nodes.indexOf(node)]!;
const isInTransit = (cut: Cut, { from, to }: Message) => isBefore(cut, from) && !isBefore(cut, to);
const lacksCause = (cut: Cut, { from, to }: Message) => !isBefore(cut, from) && isBefore(cut, to);

/** Five messages, of which at most two travel at a time. */
function runOf(random: DrillRandom): Run {
  const events: Event[] = [];
  const messages: Message[] = [];
  function add(node: string, sender?: Event): Event {
    const previous = eventsAt(events, node).at(-1);
    const number = (previous?.number ?? 0) + 1;
    const past = nodes.map((each, place) =>
      each === node ? number : Math.max(previous?.past[place] ?? 0, sender?.past[place] ?? 0),
    );
    events.push({ name: node.toLowerCase() + number, node, number, past });
    return events.at(-1)!;
  }
  const senders = [...random.shuffle(nodes), ...random.shuffle(nodes)];
  for (const count of random.shuffle([1, 2, 2]))
    for (const from of senders.splice(0, count).map((node) => add(node))) {
      const to = add(random.pick(nodes.filter((node) => node !== from.node)), from);
      messages.push({ name: `${from.name} → ${to.name}`, from, to });
    }
  return { events, messages };
}

const draw = ({ events, messages }: Run, cut?: Cut) =>
  eventSketch({
    nodes,
    events: events.map(({ name, node }) => ({ name, node })),
    messages: messages.map(({ from, to }) => ({ from: from.name, to: to.name })),
    ...(cut && { cut: Object.fromEntries(nodes.map((node, place) => [node, cut[place]!])) }),
  });

function describe(cut: Cut, message: Message): string {
  const { name, from } = message;
  if (isInTransit(cut, message))
    return `The message ${name} is sent before the cut and received after it. It is in transit, which a consistent cut allows.`;
  if (lacksCause(cut, message))
    return `The message ${name} is received before the cut but sent after it: an effect without its cause.`;
  return `The message ${name} is both sent and received ${isBefore(cut, from) ? "before" : "after"} the cut.`;
}

function judgeCut(random: DrillRandom): DrillCase {
  const isConsistent = random.chance(0.45);
  let run: Run;
  let cut: Cut;
  let crossing: Message[];
  do {
    run = runOf(random);
    cut = nodes.map((node) => random.pick(eventsAt(run.events, node)).number);
    crossing = run.messages.filter(({ from, to }) => isBefore(cut, from) !== isBefore(cut, to));
  } while (crossing.length === 0 || crossing.every((message) => isInTransit(cut, message)) !== isConsistent);

  const { messages } = run;
  const messagesThat = (label: string, fits: typeof isInTransit, rule: string) =>
    field.choices({
      label,
      options: messages.map(({ name }) => name).sort(),
      key: messages.filter((message) => fits(cut, message)).map(({ name }) => name),
      explain(given) {
        const mistaken = messages.filter((message) => given.includes(message.name) !== fits(cut, message));
        const lines = mistaken.map(
          (message) =>
            `${describe(cut, message)} So it ${fits(cut, message) ? "is missing from" : "doesn't belong in"} your list.`,
        );
        return [rule, ...lines].join("\n");
      },
    });
  const last = nodes.map((node, place) => node.toLowerCase() + cut[place]);
  return {
    question: `The dashed line is a cut just after ${listed(last)}. Does any message make it inconsistent? Which messages are in transit across it?`,
    picture: draw(run, cut),
    fields: {
      inconsistent: messagesThat(
        "Messages that make the cut inconsistent",
        lacksCause,
        "Look for arrows that start after the cut and end before it.",
      ),
      inTransit: messagesThat(
        "Messages in transit",
        isInTransit,
        "Look for arrows that start before the cut and end after it.",
      ),
    },
    worked: `${crossing.map((message) => describe(cut, message)).join("\n")}\nSo the cut is ${isConsistent ? "consistent" : "inconsistent"}.`,
  };
}

function findCut(random: DrillRandom): DrillCase {
  let run: Run;
  let inside: Event;
  let outside: Event;
  do {
    run = runOf(random);
    inside = random.pick(run.events);
    outside = random.pick(run.events);
  } while (inside.past.includes(0) || inside.node === outside.node || isBefore(inside.past, outside));

  const lengths = nodes.map((node) => eventsAt(run.events, node).length);
  function mistakeIn(cut: Cut) {
    if (cut.some((count, place) => !Number.isInteger(count) || count < 0 || count > lengths[place]!))
      return `Give whole numbers from 0 on. The nodes have ${listed(lengths)} events.`;
    if (!isBefore(cut, inside)) return `Your cut leaves out ${inside.name}.`;
    if (isBefore(cut, outside)) return `Your cut contains ${outside.name}.`;
    const message = run.messages.find((each) => lacksCause(cut, each));
    return message && { text: describe(cut, message), picture: draw(run, cut) };
  }
  return {
    question: `Find a consistent cut that contains ${inside.name}, but not ${outside.name}. How many events of each node are before your cut?`,
    picture: draw(run),
    fields: {
      cut: field.numbers({
        label: "Numbers of events, as [A, B, C]",
        key: inside.past,
        accepts: (cut) => mistakeIn(cut) === undefined,
        explain: (cut) => mistakeIn(cut)!,
      }),
    },
    worked: {
      text:
        `Follow the lines and messages backward from ${inside.name}, and take every event that you reach. ` +
        `That gives the smallest such cut, [${inside.past.join(", ")}], which is also the vector clock of ${inside.name}.`,
      picture: draw(run, inside.past),
    },
  };
}

export default defineDrill((random) => (random.chance(0.6) ? judgeCut(random) : findCut(random)));
