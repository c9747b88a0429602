import {
  defineDrill,
  type DrillRandom,
  field,
  labeledBox,
  lineBetween,
  listed,
  sketch,
} from "lightcone/checkers/drill";

type Call = {
  name: string;
  ms: number;
  percent: number;
  remedy: "fallback" | "2 replicas" | null;
  /** The calls that must end before this one starts. */
  after: Call[];
  x: number;
  y: number;
};

function callsOf(random: DrillRandom): Call[] {
  const names = random.shuffle(["user", "history", "friends", "photos", "ranking", "badges"]);
  const remedies = random.shuffle<Call["remedy"]>([
    null,
    null,
    "fallback",
    random.pick([null, "fallback"]),
    random.pick([null, "2 replicas"]),
  ]);
  const rows: Call[][] = [];
  for (const length of random.shuffle([1, 2, 2])) {
    const above = rows.at(-1) ?? [];
    const row = Array.from({ length }, (_, column): Call => {
      const remedy = remedies.pop() ?? null;
      return {
        name: names.pop()!,
        ms: 10 * random.integer(1, 9),
        percent: random.pick(remedy === null ? [90, 95, 98, 99] : [80, 90]),
        remedy,
        after: above.length === length && random.chance(0.8) ? [above[column]!] : above,
        x: length === 1 ? 160 : 80 + 160 * column,
        y: 34 + 100 * rows.length,
      };
    });
    rows.push(row);
  }
  return rows.flat();
}

function draw(calls: Call[]) {
  const facts = ({ ms, percent, remedy }: Call) => [`${ms} ms, ${percent}%`, ...(remedy ? [remedy] : [])];
  const shapes = calls.flatMap((call, tone) => {
    const { name, x, y, after } = call;
    return [
      ...labeledBox([name, ...facts(call)].join("\n"), { x, y, width: 124, height: 62, tone }),
      ...after.map((from) =>
        lineBetween(
          { x: from.x, y: from.y + 31 },
          { x: x + (from.x - x) / 5, y: y - 34 },
          { hasArrow: true },
        ),
      ),
    ];
  });
  const sentences = calls.map(
    (call) => `${call.name} (${facts(call).join(", ")}) waits for ${listed(namesOf(call.after))}.`,
  );
  return sketch({ description: sentences.join(" "), wide: { width: 320, height: 268, shapes } });
}

const namesOf = (calls: Call[]) => calls.map(({ name }) => name);
const totalMs = (calls: Call[]) => calls.reduce((sum, { ms }) => sum + ms, 0);
const chainsTo = (call: Call): Call[][] => [
  [call],
  ...call.after.flatMap(chainsTo).map((chain) => [...chain, call]),
];

/** Two replicas fail only if both do. */
const successOf = ({ percent, remedy }: Call) =>
  remedy === "2 replicas" ? 100 - ((100 - percent) * (100 - percent)) / 100 : percent;
const product = (percents: number[]) =>
  Math.round(percents.reduce((all, each) => (all * each) / 100) * 10) / 10;

export default defineDrill((random) => {
  const calls = callsOf(random);
  const chains = calls.flatMap(chainsTo);
  const slowest = chains.reduce((best, chain) => (totalMs(chain) > totalMs(best) ? chain : best));
  const latencyMs = totalMs(slowest);
  const latency = `No chain is slower than ${namesOf(slowest).join(" → ")}: ${slowest.map(({ ms }) => ms).join(" + ")} = ${latencyMs} ms.`;

  const needed = calls.filter(({ remedy }) => remedy !== "fallback");
  const doubled = calls.find(({ remedy }) => remedy === "2 replicas");
  const percents = needed.map(successOf);
  const availability =
    (doubled ? `Both replicas of ${doubled.name} fail in ${100 - successOf(doubled)}% of the calls. ` : "") +
    `The page needs ${listed(namesOf(needed))}, in parallel or not: ${percents.join("% × ")}% ≈ ${product(percents).toFixed(1)}%.`;
  return {
    question:
      "A page makes these five calls, and waits for all of them. Each starts as soon as all calls that point to it have ended. " +
      "A box says how long a call takes and how often it succeeds. Failures are independent.\n" +
      "If a call with a fallback fails, everything goes on. If a call without one fails, so does the page." +
      (doubled
        ? " Two replicas are asked at once: each succeeds as often as shown, and one answer is enough."
        : ""),
    picture: draw(calls),
    fields: {
      latency: field.number({
        label: "Time for the page if nothing fails",
        unit: "ms",
        key: latencyMs,
        explain(given) {
          if (given === totalMs(calls))
            return `You added all five calls, but some run in parallel. ${latency}`;
          if (given > latencyMs)
            return `The page is done before ${given} ms, since a call waits only for its own arrows. ${latency}`;
          const open = calls.filter((call) => chainsTo(call).some((chain) => totalMs(chain) > given));
          return `After ${given} ms, the page is still waiting for ${listed(namesOf(open))}. ${latency}`;
        },
      }),
      availability: field.number({
        label: "Pages that succeed, to one decimal place",
        unit: "%",
        key: product(percents),
        tolerance: 0.1,
        decimals: 1,
        explain(given) {
          const slips: [number, string][] = [
            [
              product(calls.map(successOf)),
              "You counted calls that have a fallback, but those can't fail the page.",
            ],
            [product(needed.map(({ percent }) => percent)), "You counted only one of the two replicas."],
            [
              Math.min(...percents),
              "The page fails more often than its weakest call, since the others fail too.",
            ],
            [
              percents.reduce((all, each) => all + each - 100),
              "Adding failure rates counts a page twice if two calls fail.",
            ],
            [product(percents) / 100, "Give a percentage, not a share of 1."],
          ];
          const slip = slips.find(([result]) => Math.abs(result - given) < 0.1)?.[1];
          return `${slip ?? `${given}% is too ${given > product(percents) ? "high" : "low"}.`} ${availability}`;
        },
      }),
    },
    worked: `${latency}\n${availability}`,
  };
});
