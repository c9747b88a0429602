import { defineDrill, type DrillCase, type DrillRandom, eventSketch, field } from "lightcone/checkers/drill";

const nodes = ["A", "B", "C"];

/** A Lamport clock is a list with one place, which all nodes count in. */
type Clock = readonly number[];

type ClockField = DrillCase["fields"][string];

type Event = {
  readonly name: string;
  readonly node: string;
  /** The node's clock before the event. */
  readonly before: Clock;
  readonly sender: Event | undefined;
  /** The clock before the event itself is counted. */
  readonly merged: Clock;
  readonly clock: Clock;
};

/** Three messages and two local events. One node passes on what it has heard. */
function eventsOf(random: DrillRandom, places: number): Event[] {
  const events: Event[] = [];
  function add(node: string, sender?: Event): Event {
    const own = events.filter((event) => event.node === node);
    const before = own.at(-1)?.clock ?? Array<number>(places).fill(0);
    const merged = before.map((count, place) => Math.max(count, sender?.clock[place] ?? 0));
    const clock = merged.map((count, place) => (place === nodes.indexOf(node) % places ? count + 1 : count));
    events.push({ name: node.toLowerCase() + (own.length + 1), node, before, sender, merged, clock });
    return events.at(-1)!;
  }
  const [first, second, third] = random.shuffle(nodes) as [string, string, string];
  add(random.pick([second, third]));
  add(random.pick(nodes));
  add(second, add(first));
  const from = random.pick([first, third]);
  const late = add(from);
  add(third, add(second));
  add(random.pick(nodes.filter((node) => node !== from)), late);
  return events;
}

const written = (clock: Clock) => (clock.length === 1 ? `${clock[0]}` : `[${clock.join(", ")}]`);

function rule({ node, before, sender, clock }: Event): string {
  const count = `${node}'s own event: ${written(clock)}.`;
  if (sender === undefined) return `${node} had ${written(before)} and receives nothing. Count ${count}`;
  return (
    `${node} had ${written(before)}, and the message from ${sender.name} carries ${written(sender.clock)}. ` +
    `Take the larger number${clock.length > 1 ? " in each place" : ""}, then count ${count}`
  );
}

/** The slip that leads to this answer, if it is a common one. */
function slip({ node, before, sender, merged, clock }: Event, given: Clock): string {
  const is = (guess: (place: number) => number) => given.every((count, place) => count === guess(place));
  const tick = (place: number) => clock[place]! - merged[place]!;
  if (is((place) => merged[place]!)) return "Your clock does not count the event itself.";
  if (is((place) => merged[place]! + 1)) return "A node adds 1 only in its own place.";
  if (sender === undefined) return "";
  if (is((place) => before[place]! + tick(place))) return "Your clock leaves out the message.";
  if (is((place) => sender.clock[place]! + tick(place)))
    return `Your clock forgets what ${node} already had.`;
  if (is((place) => before[place]! + sender.clock[place]! + tick(place)))
    return "Clocks are compared, not added.";
  const other = nodes.findIndex((each) => each !== node && each !== sender.node);
  if (clock.length > 1 && is((place) => (place === other ? before : clock)[place]!))
    return `The message also carries what ${sender.node} has heard of ${nodes[other]}.`;
  return "";
}

export default defineDrill((random) => {
  const isVector = random.chance(0.65);
  const events = eventsOf(random, isVector ? nodes.length : 1);
  // The event after a receipt would give its clock away, so the reader fills in both.
  const asked = events.filter((event, place) =>
    events.slice(0, place + 1).some(({ node, sender }) => node === event.node && sender !== undefined),
  );
  const fields: Record<string, ClockField> = {};
  const fieldFor = (event: Event): ClockField => {
    const previous = events.find(({ clock }) => clock === event.before);
    const causes = asked.filter((each) => each === previous || each === event.sender);
    function explain(given: number | Clock, answerTo: (other: ClockField) => unknown) {
      const wrong = causes.find(({ name, clock }) => String(answerTo(fields[name]!)) !== String(clock));
      const remark = wrong
        ? `This clock builds on ${wrong.name}, so correct that one first.`
        : slip(event, [given].flat());
      return `${remark} ${rule(event)}`.trim();
    }
    return isVector
      ? field.numbers({ label: event.name, key: event.clock, explain })
      : field.number({ label: event.name, key: event.clock[0]!, explain });
  };
  for (const event of asked) fields[event.name] = fieldFor(event);
  return {
    question:
      `Fill in the missing ${isVector ? "vector clocks as [A, B, C]" : "Lamport clocks"}. ` +
      "Clocks start at 0. Sending and receiving both count as events.",
    picture: eventSketch({
      nodes,
      events: events.map((event) => ({
        name: event.name,
        node: event.node,
        label: event.clock.join(", "),
        hasField: asked.includes(event),
      })),
      messages: events.flatMap(({ name, sender }) => (sender ? [{ from: sender.name, to: name }] : [])),
    }),
    fields,
    worked: asked.map((event) => `At ${event.name}, ${rule(event)}`).join("\n"),
  };
});
