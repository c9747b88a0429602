/** Puts the limits of a scene into sentences for the reader of its task. */
import { type Phrase, phrase, type Sentence } from "@lightcone/base";
import type { Limits } from "@lightcone/simulation/parts";
import type { Scene } from "./stage.ts";

const UNITS = [
  { ms: 3_600_000, key: "hours" },
  { ms: 60_000, key: "minutes" },
  { ms: 1_000, key: "seconds" },
] as const;

/** In the largest unit that keeps it exact. */
export function describeTime(ms: number): Phrase {
  const unit = UNITS.find((one) => ms > 0 && ms % one.ms === 0 && (ms > one.ms || one.key === "seconds"));
  return unit ? phrase(unit.key, { count: ms / unit.ms }) : phrase("milliseconds", { count: ms });
}

/** One entry for each item of a list. */
export function describeLimits({ limits, latencyMs, longestGapMs, patienceMs }: Scene): Sentence[][] {
  const { customers = 0, delay, pause, crash, clocks, faults, totalMs, notes = [] } = limits;
  const [least, most] = latencyMs.map(describeTime) as [Phrase, Phrase];
  const patience = (delay ?? pause ?? crash) ? "limitLongerPatience" : "limitPatience";
  const items: Sentence[][] = [
    [
      ...(customers > 0 ? [phrase("limitCustomers", { count: customers })] : []),
      ...(customers > 1 ? [phrase("limitGap", { time: describeTime(longestGapMs) })] : []),
    ],
    ...notes.map((note) => [note]),
    [
      latencyMs[0] === latencyMs[1]
        ? phrase("eachMessageTakes", { time: most })
        : phrase("limitLatency", { least, most }),
    ],
    clocks === undefined ? [] : [phrase("limitClocks", { time: describeTime(clocks.offByMs) })],
    ...describeFaults(limits),
    faults === undefined ? [] : [phrase("limitFaults", { count: faults })],
    totalMs === undefined ? [] : [phrase("limitTotal", { time: describeTime(totalMs) })],
    customers === 0 ? [] : [phrase(patience, { time: describeTime(patienceMs) })],
  ];
  return items.filter((sentences) => sentences.length > 0);
}

function describeFaults({ lose, delay, pause, crash }: Limits): Phrase[][] {
  const items: Phrase[][] = [];
  if (lose) items.push([phrase("limitLoss", { link: describeLink(lose) }), ...describeCounts(lose)]);
  if (delay) {
    const values = { link: describeLink(delay), time: describeTime(delay.upToMs) };
    items.push([phrase("limitDelay", values), ...describeCounts(delay)]);
  }
  if (pause) {
    const values = { peers: pause.nodes, time: describeTime(pause.upToMs) };
    items.push([phrase("limitPause", values), ...describeCounts(pause)]);
  }
  if (crash) items.push([describeCrash(crash), ...describeCounts(crash)]);
  return items;
}

const describeLink = ({ between }: NonNullable<Limits["lose"]>): Phrase =>
  between ? phrase("betweenPeers", { peers: between }) : phrase("betweenServices");

const describeCrash = ({ nodes, upToMs }: NonNullable<Limits["crash"]>): Phrase =>
  upToMs === undefined
    ? phrase("limitLastingCrash", { peers: nodes })
    : phrase("limitCrash", { peers: nodes, time: describeTime(upToMs) });

const describeCounts = ({ perCall, times }: NonNullable<Limits["lose"]>): Phrase[] => [
  ...(perCall === undefined ? [] : [phrase("limitPerCall", { count: perCall })]),
  ...(times === undefined ? [] : [phrase("limitTimes", { count: times })]),
];
