import { defineDrill, type DrillRandom, exchangeSketch, field, listed } from "lightcone/checkers/drill";

/** What each failure model lets B do. */
const failureModels: Record<string, string> = {
  "crash-stop": "Under crash-stop, B answers correctly until it falls silent forever.",
  "crash-recovery":
    "Under crash-recovery, B may be down for a while or forever. After a restart, it counts from 0 again.",
  "send omission": "With send omissions, any answers may be missing, but B counts every number.",
  "receive omission": "With receive omissions, B may miss any numbers, but it counts and answers the others.",
  Byzantine: "A Byzantine node may do anything, including all that milder failures do.",
};

/** B's answer to each number, or null for silence, and the models that allow these answers. */
type Behavior = { answers: (number | null)[]; models: string[]; clue: string };

function behaviorOf(random: DrillRandom, numbers: number[]): Behavior {
  const totals = numbers.map((_, last) => numbers.slice(0, last + 1).reduce((sum, each) => sum + each));
  const at = random.integer(1, 2);
  const request = `“add ${numbers[at]}”`;
  const fromThen = (answer: (total: number, isFirst: boolean) => number | null) =>
    totals.map((total, place) => (place < at ? total : answer(total, place === at)));
  const excess = random.integer(1, 4);
  return random.pick<Behavior>([
    {
      answers: fromThen(() => null),
      models: Object.keys(failureModels),
      clue: `Here B is correct at first, and silent from ${request} on.`,
    },
    {
      answers: fromThen((total, isFirst) => (isFirst ? null : total)),
      models: ["send omission", "Byzantine"],
      clue: `Here B doesn't answer ${request}, but its next total includes every number.`,
    },
    {
      answers: fromThen((total, isFirst) => (isFirst ? null : total - numbers[at]!)),
      models: ["receive omission", "Byzantine"],
      clue: `Here B doesn't answer ${request}, and its next total lacks only that number.`,
    },
    {
      answers: fromThen((total, isFirst) => (isFirst ? null : total - totals[at]!)),
      models: ["crash-recovery", "Byzantine"],
      clue: `Here B doesn't answer ${request}, and its next total also lacks the ${totals[at - 1]} that it had reported.`,
    },
    {
      answers: fromThen((total) => total - totals[at - 1]!),
      models: ["crash-recovery", "Byzantine"],
      clue: `Here B's answer to ${request} lacks the ${totals[at - 1]} that it had reported.`,
    },
    {
      answers: fromThen((total) => total + excess),
      models: ["Byzantine"],
      clue: `Here B reports ${totals[at]! + excess} when it has been sent only ${totals[at]} in all.`,
    },
  ]);
}

type Message = { from: string; label: string; sentMs: number; arrivedMs: number };

/** One message follows another, and at most one takes longer than δ. */
function timed(random: DrillRandom, messages: Pick<Message, "from" | "label">[], deltaMs: number): Message[] {
  const slow = random.chance(0.8) ? random.pick(messages) : undefined;
  let nowMs = 0;
  return messages.map((message) => {
    const sentMs = nowMs;
    const arrivedMs =
      sentMs + deltaMs + 10 * (message === slow ? random.integer(1, 4) : random.integer(-2, 0));
    nowMs = arrivedMs + 10;
    return { ...message, sentMs, arrivedMs };
  });
}

/** A synchronous system is one whose GST is 0. Only the slowest message can be late. */
function timingModel({ sentMs, arrivedMs }: Message, deltaMs: number, gstMs: number) {
  const dueMs = Math.max(sentMs, gstMs) + deltaMs;
  const allows = arrivedMs <= dueMs;
  const setting = gstMs === 0 ? "In the synchronous model" : `With GST at ${gstMs} ms`;
  return {
    name: gstMs === 0 ? "synchronous" : `partially synchronous, GST at ${gstMs} ms`,
    allows,
    why: `${setting}, it is due by ${dueMs} ms, so it's ${allows ? "on time" : "late"}.`,
  };
}

const delayMs = ({ sentMs, arrivedMs }: Message) => arrivedMs - sentMs;

const slip = (model: string, allows: boolean) =>
  allows ? `You left out “${model}”, which allows the run.` : `You chose “${model}”, which forbids the run.`;

export default defineDrill((random) => {
  // No two groups of these numbers have the same sum, so a total shows what B has counted.
  const numbers = random.shuffle([1, 2, 5, 10, 20]).slice(0, 4);
  const { answers, models, clue } = behaviorOf(random, numbers);
  const exchange = numbers.flatMap((number, place) => [
    { from: "A", label: `add ${number}` },
    ...(answers[place] === null ? [] : [{ from: "B", label: `total ${answers[place]}` }]),
  ]);
  const deltaMs = random.pick([30, 40, 50]);
  const messages = timed(random, exchange, deltaMs);
  const slowest = messages.reduce((most, each) => (delayMs(each) > delayMs(most) ? each : most));
  const evidence = `No message is slower than “${slowest.label}”, from ${slowest.sentMs} to ${slowest.arrivedMs} ms.`;
  const gstsMs = [0, 10 * random.integer(4, 11), 10 * random.integer(14, 22)];
  const timings = [
    ...gstsMs.map((gstMs) => timingModel(slowest, deltaMs, gstMs)),
    { name: "asynchronous", allows: true, why: "The asynchronous model allows any delay, short or long." },
  ];
  return {
    question:
      "B should add each number to its total, and answer with the new total. The total starts at 0 and is kept " +
      "only in memory. The arrows show all that the network ever carries, but not what happens inside B. " +
      "Which models allow this run?\n" +
      `For timing, only message delays count. Their bound is δ = ${deltaMs} ms, and a message sent before GST ` +
      "is due by GST + δ. Arriving exactly at the limit is on time.",
    picture: exchangeSketch({
      nodes: ["A", "B"],
      messages: messages.map(({ from, label, sentMs, arrivedMs }) => ({
        from,
        label,
        sent: `${sentMs} ms`,
        arrived: `${arrivedMs} ms`,
      })),
    }),
    fields: {
      timing: field.choices({
        label: "Timing models",
        options: timings.map(({ name }) => name),
        key: timings.filter(({ allows }) => allows).map(({ name }) => name),
        explain(given) {
          const mistaken = timings.filter(({ name, allows }) => given.includes(name) !== allows);
          const lines = mistaken.map(({ name, allows, why }) => `${slip(name, allows)} ${why}`);
          return [evidence, ...lines].join("\n");
        },
      }),
      failures: field.choices({
        label: "Failure models for B",
        options: Object.keys(failureModels),
        key: models,
        explain(given) {
          const mistaken = Object.keys(failureModels).filter(
            (each) => given.includes(each) !== models.includes(each),
          );
          const lines = mistaken.map(
            (model) => `${slip(model, models.includes(model))} ${failureModels[model]}`,
          );
          return [clue, ...lines].join("\n");
        },
      }),
    },
    worked: `${evidence} ${timings.map(({ why }) => why).join(" ")}\n${clue} That fits ${listed(models)} failures.`,
  };
});
