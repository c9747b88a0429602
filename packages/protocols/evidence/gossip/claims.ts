/** Published results about epidemics, and the computations that check them. */
import { chancesOf, type Epidemic, spread } from "../../src/gossip/epidemic-model.ts";
import { pushFeedbackCounter, simpleEpidemic, type Variant } from "../../src/gossip/interest.ts";
import { Mean } from "../../src/shared/estimate.ts";
import { claim, type Claim, type Parameters, type Row, type Source } from "../claim.ts";
import { spreadOneByOne } from "./epidemic-model.ts";
import { pushCycles, residueByEquation } from "./residue-equation.ts";

const demers: Source = {
  author:
    "Alan Demers, Dan Greene, Carl Hauser, Wes Irish, John Larson, Scott Shenker, Howard Sturgis, Dan Swinehart and Doug Terry",
  title: "Epidemic algorithms for replicated database maintenance",
  venue: "Principles of Distributed Computing (PODC)",
  year: 1987,
};
const pittel: Source = {
  author: "Boris Pittel",
  title: "On spreading a rumor",
  venue: "SIAM Journal on Applied Mathematics 47(1)",
  year: 1987,
};

/** The paper's tables for 1,000 sites. Each row has the residue s, the traffic m, t_ave and t_last for k = 1, 2, ... */
const tables = [
  {
    variant: { mode: "push", listens: "feedback", gives: "counter" },
    rows: [
      [0.18, 1.7, 11.0, 16.8],
      [0.037, 3.3, 12.1, 16.9],
      [0.011, 4.5, 12.5, 17.4],
      [0.0036, 5.6, 12.7, 17.5],
      [0.0012, 6.7, 12.8, 17.7],
    ],
  },
  {
    variant: { mode: "push", listens: "blind", gives: "coin" },
    rows: [
      [0.96, 0.04, 19, 38],
      [0.2, 1.6, 17, 33],
      [0.06, 2.8, 15, 32],
      [0.021, 3.9, 14.1, 32],
      [0.008, 4.9, 13.8, 32],
    ],
  },
  {
    variant: { mode: "pull", listens: "feedback", gives: "counter" },
    rows: [
      [0.031, 2.7, 9.97, 17.6],
      [0.00058, 4.5, 10.07, 15.4],
      [0.000004, 6.1, 10.08, 14.0],
    ],
  },
] as const;

type Column = "residue" | "traffic" | "average" | "last";
const columns: readonly Column[] = ["residue", "traffic", "average", "last"];

/** One column of the tables, as the published rows of a claim. */
const published = (
  column: Column,
  name: string,
  isIncluded: (at: Parameters) => boolean = () => true,
): readonly Row[] =>
  tables
    .flatMap(({ variant, rows }) => rows.map((row, i) => ({ at: { ...variant, k: i + 1 }, row })))
    .filter(({ at }) => isIncluded(at))
    .map(({ at, row }) => ({ at, figures: { [name]: row[columns.indexOf(column)]! } }));

const defaults = {
  mode: "push",
  listens: "feedback",
  gives: "counter",
  k: 2,
  resets: "yes",
  sites: 1_000,
  runs: 400,
  seed: 1,
};

const variantOf = ({ mode, listens, gives, k, resets }: Parameters): Variant => ({
  mode: mode === "pull" ? "pull" : "push",
  listens: listens === "blind" ? "blind" : "feedback",
  gives: gives === "coin" ? "coin" : "counter",
  k: Number(k),
  resets: resets === "yes",
});

/** Gives every run of every seed a different epidemic. */
const seedOf = (seed: number, run: number): number => seed * 1_000_003 + run;

function epidemics(
  variant: Variant,
  sites: number,
  runs: number,
  seed: number,
  measure: (e: Epidemic) => number,
) {
  const mean = new Mean();
  for (let run = 0; run < runs; run++)
    mean.add(measure(spread(variant, sites, chancesOf(sites, seedOf(seed, run)))));
  return mean.estimate;
}

const column = (name: string, measured: Column) => (parameters: typeof defaults) => {
  const { sites, runs, seed } = parameters;
  const estimate = epidemics(variantOf(parameters), sites, runs, seed, (epidemic) => epidemic[measured]);
  // If every run reached every site, the estimate can still be wrong by one site.
  const oneSite = measured === "residue" ? 1 / (sites * runs) : 0;
  const standardError = Math.max(estimate.standardError, oneSite);
  return {
    figures: { [name]: { ...estimate, standardError } },
    checked: `${runs} epidemics among ${sites} sites`,
  };
};

export const claims: readonly Claim[] = [
  claim({
    id: "gossip.push",
    sentence:
      "If all sites that know a rumor push it, the rumor reaches all of n sites in about log2 n + ln n + 1 cycles.",
    source: pittel,
    published: [100, 1_000, 10_000].map((sites) => ({
      at: { sites, runs: sites > 1_000 ? 100 : 400 },
      figures: { "cycles beyond log2 n + ln n": 1.2 },
    })),
    tolerance: { grade: "G3", absolute: 0.3 },
    defaults: { sites: 1_000, runs: 400, seed: 1 },
    compute({ sites, runs, seed }) {
      const { value, standardError } = epidemics(
        simpleEpidemic("push"),
        sites,
        runs,
        seed,
        ({ last }) => last,
      );
      return {
        figures: {
          cycles: { value, standardError },
          "cycles beyond log2 n + ln n": { value: value - pushCycles(sites), standardError },
        },
        checked: `${runs} epidemics among ${sites} sites`,
      };
    },
  }),

  claim({
    id: "gossip.residue-equation",
    sentence:
      "If contacts happen one at a time, a share s = exp(-(k + 1)(1 - s)) of the sites never hears the rumor: one in five for k = 1.",
    source: demers,
    published: [0.20319, 0.05952, 0.01983, 0.00698, 0.00252].map((s, i) => ({
      at: { k: i + 1 },
      figures: { "s by the equation": s, s },
    })),
    tolerance: { grade: "G1", standardErrors: 4, absolute: 0.000005 },
    defaults: { k: 1, sites: 1_000, runs: 400, seed: 1 },
    compute({ k, sites, runs, seed }) {
      const variant: Variant = { ...pushFeedbackCounter(k), gives: "coin" };
      const mean = new Mean();
      for (let run = 0; run < runs; run++) mean.add(spreadOneByOne(variant, sites, seedOf(seed, run)));
      return {
        figures: { "s by the equation": { value: residueByEquation(k) }, s: mean.estimate },
        checked: `${runs} epidemics among ${sites} sites, one contact at a time`,
      };
    },
  }),

  claim({
    id: "gossip.residue",
    sentence:
      "The share s of sites that miss a rumor falls exponentially with k, and is a thousand times smaller with pull.",
    source: demers,
    published: published("residue", "s", ({ k }) => Number(k) <= 3),
    tolerance: { grade: "G2", standardErrors: 4, relative: 0.05 },
    defaults,
    compute: column("s", "residue"),
  }),

  claim({
    id: "gossip.small-residue",
    sentence:
      "With k = 4 or 5, only a few of 1,000 sites miss the rumor. The paper's figures have one or two digits and vary by chance.",
    source: demers,
    published: published("residue", "s", ({ k }) => Number(k) > 3),
    tolerance: { grade: "G3", standardErrors: 4, relative: 0.15 },
    defaults,
    compute: column("s", "residue"),
  }),

  claim({
    id: "gossip.traffic",
    sentence: "Each site sends m updates on average: the price of a smaller residue.",
    source: demers,
    published: published("traffic", "m"),
    tolerance: { grade: "G2", standardErrors: 4, relative: 0.03 },
    defaults,
    compute: column("m", "traffic"),
  }),

  claim({
    id: "gossip.last-site",
    sentence:
      "The last site that hears a rumor hears it after t_last cycles, and twice as late if sites are blind.",
    source: demers,
    published: published("last", "t_last"),
    tolerance: { grade: "G2", standardErrors: 4, absolute: 0.5 },
    defaults,
    compute: column("t_last", "last"),
  }),

  claim({
    id: "gossip.average-site",
    sentence: "With pull, a site hears a rumor after ten cycles on average, for any k.",
    source: demers,
    published: published("average", "t_ave", ({ mode }) => mode === "pull"),
    tolerance: { grade: "G2", standardErrors: 4, absolute: 0.05 },
    defaults,
    compute: column("t_ave", "average"),
  }),

  claim({
    id: "gossip.average-site-of-push",
    sentence:
      "The paper's t_ave for push, 11 to 19 cycles, does not reproduce. The rules that give all other columns of its tables give one to three cycles less. We do not know why.",
    source: demers,
    // For k = 1, a blind coin reaches only four sites in a hundred, too few to distinguish the rules.
    published: published(
      "average",
      "t_ave",
      ({ mode, listens, k }) => mode === "push" && !(listens === "blind" && k === 1),
    ),
    tolerance: { grade: "G2", standardErrors: 4, absolute: 0.5 },
    doesNotReproduce: true,
    defaults,
    compute: column("t_ave", "average"),
  }),

  claim({
    id: "gossip.meaning-of-a-contact",
    sentence:
      "The residue depends on whether contacts are simultaneous and whether a useful contact resets the counter. With both we get the paper's table, with neither the paper's equation.",
    source: demers,
    published: [
      { at: { contacts: "simultaneous", resets: "yes" }, figures: { s: 0.037 } },
      { at: { contacts: "one at a time", resets: "no" }, figures: { s: 0.0595 } },
    ],
    tolerance: { grade: "G2", standardErrors: 4, absolute: 0.0005 },
    defaults: { contacts: "simultaneous", resets: "yes", k: 2, sites: 1_000, runs: 400, seed: 1 },
    compute({ contacts, resets, k, sites, runs, seed }) {
      const variant: Variant = { ...pushFeedbackCounter(k), resets: resets === "yes" };
      const mean = new Mean();
      for (let run = 0; run < runs; run++)
        mean.add(
          contacts === "one at a time"
            ? spreadOneByOne(variant, sites, seedOf(seed, run))
            : spread(variant, sites, chancesOf(sites, seedOf(seed, run))).residue,
        );
      return { figures: { s: mean.estimate }, checked: `${runs} epidemics among ${sites} sites` };
    },
  }),
];
