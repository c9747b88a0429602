import { defineDrill, type DrillRandom, field, historySketch } from "lightcone/checkers/drill";

type Operation = { client: string; f: "read" | "write"; value: number; from: number; to: number };

const clients = ["Ann", "Ben", "Cem"];
const values = [0, 1, 2, 3];

/** Each client has two operations, and each of these has a call, an effect on one real register, and a return. */
function historyOf(random: DrillRandom): Operation[] {
  const kinds: Operation["f"][] = [
    "write",
    ...random.shuffle<Operation["f"]>(["write", "write", "read", "read", "read"]),
  ];
  const turns = random.shuffle(clients.flatMap((client) => Array<string>(6).fill(client)));
  const history: Operation[] = [];
  let time = 0;
  const unwritten = random.shuffle(values.slice(1));
  let stored = 0;
  turns.forEach((client, place) => {
    const phase = turns.slice(0, place).filter((each) => each === client).length % 3;
    const open = history.filter((each) => each.client === client).at(-1)!;
    if (phase === 0) {
      const f = kinds[history.length]!;
      history.push({ client, f, value: f === "write" ? unwritten.pop()! : 0, from: ++time, to: Infinity });
    } else if (phase === 2) open.to = ++time;
    else if (open.f === "write") stored = open.value;
    else open.value = stored;
  });
  const lastOfAnn = history.filter(({ client }) => client === "Ann").at(-1)!;
  if (lastOfAnn.f === "write" && random.chance(0.5)) lastOfAnn.to = Infinity;
  return history;
}

/** An order that respects real time and explains every read, if there is one. */
function orderOf(left: Operation[], stored = 0): Operation[] | undefined {
  if (left.length === 0) return [];
  for (const next of left) {
    if (left.some(({ to }) => to < next.from) || (next.f === "read" && next.value !== stored)) continue;
    const rest = orderOf(
      left.filter((each) => each !== next),
      next.value,
    );
    if (rest) return [next, ...rest];
  }
  return undefined;
}

const possible = (others: Operation[], read: Operation) =>
  values.filter((value) => orderOf([...others, { ...read, value }]));

/** Why the read can or cannot return its value. */
function reason(others: Operation[], read: Operation): string {
  const { value } = read;
  const all = [...others, read];
  const name = (each: Operation) =>
    each === read ? "the marked read" : `${each.client}'s ${each.f} of ${each.value}`;
  const order = orderOf(all);
  if (order) return `It may return ${value}, in this order: ${order.map(name).join(", ")}.`;

  const no = `It can't return ${value}`;
  const write = others.find((each) => each.f === "write" && each.value === value);
  if (write && read.to < write.from) return `${no}: it ends before ${name(write)} begins.`;

  /** Two operations that prove that the register held one value before another. */
  function proof(older: number, newer: number): string | undefined {
    for (const first of all.filter((each) => each.value === older)) {
      const second = all.find((each) => each.value === newer && first.to < each.from);
      if (second) return `${name(first)} ends before ${name(second)} begins`;
    }
    return undefined;
  }
  const earlier = others.find((each) => each.value !== 0 && each.to < read.from);
  if (value === 0) return `${no}: ${name(earlier!)} ends before it begins, so the 0 is gone.`;
  if (proof(value, 0)) return `${no}: ${proof(value, 0)}, so the register still holds 0.`;
  const rival = values.find((other) => other !== value && proof(value, other) && proof(other, value))!;
  return (
    `${no}. The register would hold ${value} before ${rival}, since ${proof(value, rival)}. ` +
    `It would also hold ${rival} before ${value}, since ${proof(rival, value)}. But no value comes back once it's replaced.`
  );
}

export default defineDrill((random) => {
  // The classic trap: the writes allow a value, but another read rules it out.
  const needsTrap = random.chance(0.6);
  const fewest = random.pick([1, 2, 2]);
  let read: Operation;
  let others: Operation[];
  let key: number[];
  let hasTrap: boolean;
  do {
    const history = historyOf(random);
    read = random.pick(history.filter(({ f }) => f === "read"));
    others = history.filter((each) => each !== read);
    key = possible(others, read);
    const writes = others.filter(({ f }) => f === "write");
    hasTrap = possible(writes, read).length > key.length;
  } while (hasTrap !== needsTrap || key.length < fewest);

  const reasons = (asked: number[]) => asked.map((value) => reason(others, { ...read, value })).join("\n");
  return {
    question:
      "This register is linearizable, and starts with 0. Each bar is one operation, from its call to its return. " +
      (others.some(({ to }) => to === Infinity) ? "The dashed write never got an answer. " : "") +
      `Which values may ${read.client}'s read, marked “?”, return?`,
    picture: historySketch([
      ...others.map(({ f, value, ...bar }) => ({
        ...bar,
        label: f === "write" ? `write ${value}` : `read: ${value}`,
      })),
      { client: read.client, from: read.from, to: read.to, label: "read: ?", isMarked: true },
    ]),
    fields: {
      values: field.choices({
        label: "All possible values",
        options: values.map(String),
        key: key.map(String),
        explain: (given) =>
          reasons(values.filter((value) => given.includes(`${value}`) !== key.includes(value))),
      }),
    },
    worked: reasons(values),
  };
});
