import {
  defineDrill,
  type DrillRandom,
  field,
  labeledBox,
  lineBetween,
  type Shape,
  sketch,
} from "lightcone/checkers/drill";

const clients = ["Ann", "Ben"];
const initial: Record<string, number> = { x: 10, y: 20 };
const serializable = "none: it is serializable";

/** Each pair of a `first` and a `second` program can show only its own anomaly. P and Q stand for the keys. */
const anomalies = [
  {
    name: "aborted read",
    sign: "a committed transaction reads a value whose writer aborts",
    first: ["read P, write P, abort", "write P, read Q, abort"],
    second: ["read P, write Q, commit", "read Q, read P, commit"],
  },
  {
    name: "non-repeatable read",
    sign: "a transaction reads one key twice, and gets two different values",
    first: ["read P, write P, commit", "read Q, write P, commit"],
    second: ["read P, read Q, read P, commit", "read P, read P, commit"],
  },
  {
    name: "read skew",
    sign: "a transaction sees the other's write to one key, but misses its write to another key",
    first: ["write P, write Q, commit", "read P, write P, write Q, commit"],
    second: ["read P, read Q, commit", "read Q, read P, commit"],
  },
  {
    name: "lost update",
    sign: "both read the same version of a key, and both commit a write to that key",
    first: ["read P, write P, commit", "read P, read Q, write P, commit"],
    second: ["read Q, read P, write P, commit"],
  },
  {
    name: "write skew",
    sign: "each misses the other's committed write, and they write different keys",
    first: ["read P, read Q, write P, commit", "read Q, write P, commit"],
    second: ["read Q, read P, write Q, commit"],
  },
];

type Step = { client: string; f: string; key: string; value: number };

const writesTo = (steps: Step[], key: string) =>
  steps.filter((step) => step.f === "write" && step.key === key);
const hasCommitted = (steps: Step[], client: string) =>
  steps.some((step) => step.client === client && step.f === "commit");

/** Interleaves two programs. A read sees a snapshot, or the newest committed value, or a write that will abort. */
function scheduleOf(random: DrillRandom, programs: string[]): Step[] {
  const [p, q] = random.shuffle(["x", "y"]) as [string, string];
  const left = random.shuffle(programs).map((text) => text.replaceAll("P", p).replaceAll("Q", q).split(", "));
  const fresh = random.shuffle([30, 40, 50, 60, 70]);
  const hasSnapshots = random.chance(0.5);
  const steps: Step[] = [];
  for (const turn of random.shuffle(left.flatMap((program, place) => program.map(() => place)))) {
    const client = clients[turn]!;
    const [f, key = ""] = left[turn]!.shift()!.split(" ") as [string, string?];
    const willAbort = left[1 - turn]!.includes("abort");
    const seen = writesTo(steps, key).find(
      (write) => !hasSnapshots && (willAbort || hasCommitted(steps, write.client)),
    );
    steps.push({ client, f, key, value: f === "write" ? fresh.pop()! : (seen?.value ?? initial[key] ?? 0) });
  }
  return steps;
}

/** The transactions overlap, and neither overwrites an uncommitted value. */
function isFit(steps: Step[]): boolean {
  const switches = steps.slice(1).filter(({ client }, place) => client !== steps[place]!.client);
  const isDirtyWrite = ({ f, key }: Step, place: number) => {
    const past = steps.slice(0, place);
    return f === "write" && writesTo(past, key).some(({ client }) => !hasCommitted(past, client));
  };
  return switches.length > 1 && !steps.some(isDirtyWrite);
}

function dependenciesOf(steps: Step[]) {
  const committed = steps.filter(({ client }) => hasCommitted(steps, client));
  return committed.flatMap(({ client, f, key, value }) => {
    const writes = writesTo(committed, key);
    const version = writes.findIndex((write) => write.value === value);
    const writer = writes[version]?.client ?? client;
    const replacer = writes[version + 1]?.client ?? client;
    const did = `${client} ${f === "read" ? "read" : "wrote"} ${key} = ${value}`;
    const kind = f === "read" ? "rw" : "ww";
    return [
      { from: writer, to: client, name: `${writer} → ${client}: wr`, why: `${did}, which ${writer} wrote` },
      {
        from: client,
        to: replacer,
        name: `${client} → ${replacer}: ${kind}`,
        why: `${did}, which ${replacer} replaced`,
      },
    ].filter(({ from, to }) => from !== to);
  });
}

const abortedRead = (steps: Step[]) =>
  steps.find(
    ({ f, key, value }) =>
      f === "read" &&
      writesTo(steps, key).some((write) => write.value === value && !hasCommitted(steps, write.client)),
  );

const hasCycle = (steps: Step[]) => new Set(dependenciesOf(steps).map(({ from }) => from)).size === 2;

function conclusion(steps: Step[]): string {
  const dirty = abortedRead(steps);
  if (dirty) return `${dirty.client} read ${dirty.key} = ${dirty.value}, which was never committed.`;
  if (hasCycle(steps)) return "Each transaction has to come before the other, so no serial order fits.";
  const [first] = dependenciesOf(steps);
  if (!first) return "Only one transaction commits, and it saw nothing of the other.";
  return `Running all of ${first.from}'s transaction before ${first.to}'s gives the same reads and writes.`;
}

/** Every dependency that a reader can choose, and why it would be wrong. */
const absences = new Map(
  clients.flatMap((from, place): [string, string][] => {
    const to = clients[1 - place];
    return [
      [`${from} → ${to}: ww`, `${to} replaced no version that ${from} wrote`],
      [`${from} → ${to}: wr`, `${to} read no version that ${from} wrote`],
      [`${from} → ${to}: rw`, `${from} read no version that ${to} replaced`],
    ];
  }),
);

function draw(steps: Step[]) {
  const text = ({ f, key, value }: Step) =>
    key === "" ? f : `${f} ${key}${f === "read" ? ":" : " ="} ${value}`;
  const height = 56 + 32 * steps.length;
  const shapes = clients.flatMap((client, tone): Shape[] => {
    const x = 85 + 150 * tone;
    return [
      lineBetween({ x, y: 16 }, { x, y: height - 4 }, { tone: "quiet", hasArrow: true }),
      ...labeledBox(client, { x, y: 16, width: 56, tone, fill: "solid" }),
      ...steps.flatMap((step, row) =>
        step.client === client
          ? labeledBox(text(step), { x, y: 52 + 32 * row, width: 116, height: 26, tone })
          : [],
      ),
    ];
  });
  const description = steps.map((step) => `${step.client}: ${text(step)}.`).join(" ");
  return sketch({ description, wide: { width: 320, height, shapes } });
}

export default defineDrill((random) => {
  const { name, sign, first, second } = random.pick(anomalies);
  const isAnomalous = random.chance(0.72);
  let steps: Step[];
  do steps = scheduleOf(random, [random.pick(first), random.pick(second)]);
  while (!isFit(steps) || (hasCycle(steps) || abortedRead(steps) !== undefined) !== isAnomalous);

  const found = new Map(dependenciesOf(steps).map((each) => [each.name, `${each.why} (${each.name}).`]));
  const verdict = conclusion(steps) + (isAnomalous ? ` Here ${sign}: ${name}.` : "");
  return {
    question:
      "Ann and Ben each run one transaction, and time runs downward. At first, x = 10 and y = 20. " +
      "Find the dependencies, and the most specific name for the anomaly.\n" +
      "“Ann → Ben” means that Ann must come first. A write replaces only the version just before it, " +
      "and a dependency needs two committed transactions.",
    picture: draw(steps),
    fields: {
      dependencies: field.choices({
        label: "Dependencies",
        options: [...absences.keys()],
        key: [...found.keys()],
        explain(given) {
          const abort = steps.find(({ f }) => f === "abort");
          if (abort) return `${abort.client} aborts, and a dependency needs two committed transactions.`;
          const wrong = [...absences.keys()].find((each) => given.includes(each) !== found.has(each))!;
          return found.has(wrong)
            ? `You missed that ${found.get(wrong)}`
            : `You chose “${wrong}”, but ${absences.get(wrong)}.`;
        },
      }),
      anomaly: field.choice({
        label: "Anomaly",
        options: [...anomalies.map((each) => each.name), serializable],
        key: isAnomalous ? name : serializable,
        explain(given) {
          const chosen = anomalies.find((each) => each.name === given);
          return chosen
            ? `The name “${given}” means that ${chosen.sign}. That doesn't happen. ${verdict}`
            : verdict;
        },
      }),
    },
    worked: [...found.values(), verdict].join("\n"),
  };
});
