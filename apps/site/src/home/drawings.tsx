/** The drawings that a part can name as its picture. Each shows one idea in an area of 240 × 120. */
import type { PartPicture } from "@lightcone/mdx/load";
import type { ReactNode } from "react";

type Point = readonly [x: number, y: number];

/** The index of a node, or a color with a meaning. */
type Tone = number | "quiet" | "faint" | "bad" | "good";

const named = { quiet: "var(--ink-soft)", faint: "var(--faint)", bad: "var(--danger)", good: "var(--ok)" };
const colorOf = (tone: Tone) => (typeof tone === "number" ? `var(--lc-node-${tone})` : named[tone]);

const line = (d: string, tone: Tone = "faint", isDashed = false) => (
  <path d={d} stroke={colorOf(tone)} strokeDasharray={isDashed ? "2 5" : undefined} />
);

const text = ([x, y]: Point, words: string, fill = "var(--ink)") => (
  <text x={x} y={y + 4.5} style={{ fill }}>
    {words}
  </text>
);

/** A circle with a letter, by default the name of the node. */
const node = ([x, y]: Point, tone: Tone, name = "ABCD"[Number(tone)] ?? "") => (
  <>
    <circle cx={x} cy={y} r="12" fill={colorOf(tone)} />
    {text([x, y], name, "var(--paper)")}
  </>
);

const dot = ([x, y]: Point, tone: Tone) => <circle cx={x} cy={y} r="3.5" fill={colorOf(tone)} />;

const cross = ([x, y]: Point, size = 5) =>
  line(`M${x - size} ${y - size}l${2 * size} ${2 * size}m0 ${-2 * size}l${-2 * size} ${2 * size}`, "bad");

const tick = ([x, y]: Point) => line(`M${x - 6} ${y}l4 5 8-10`, "good");

function arrow([x1, y1]: Point, [x2, y2]: Point, tone: Tone) {
  const degrees = Math.round((Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI);
  return (
    <g stroke={colorOf(tone)}>
      <path d={`M${x1} ${y1} ${x2} ${y2}`} />
      <path d="M-6-4 0 0-6 4" transform={`translate(${x2} ${y2}) rotate(${degrees})`} />
    </g>
  );
}

const box = ([x, y]: Point, width: number, tone: Tone, words: string) => (
  <>
    <rect
      x={x - width / 2}
      y={y - 11}
      width={width}
      height="22"
      rx="5"
      fill="var(--paper)"
      stroke={colorOf(tone)}
      strokeWidth="1.5"
    />
    {text([x, y], words, colorOf(tone))}
  </>
);

/** A node with its line of time. */
const lane = (y: number, index: number) => (
  <>
    {line(`M30 ${y}H220`)}
    {node([30, y], index)}
  </>
);

/** A node with the terms of its log entries. */
const log = (y: number, index: number, terms: readonly number[]) => (
  <>
    {node([42, y], index)}
    {terms.map((term, place) => (
      <g key={place}>{box([78 + 30 * place, y], 25, term - 1, String(term))}</g>
    ))}
  </>
);

export const drawings: Readonly<Record<Extract<PartPicture, string>, ReactNode>> = {
  // The same message may be fast, slow, or still on its way.
  timing: (
    <>
      {lane(30, 0)}
      {lane(90, 1)}
      {arrow([62, 30], [78, 87], 0)}
      {arrow([62, 30], [138, 87], 0)}
      {line("M62 30 192 66", 0, true)}
      {text([204, 68], "?")}
      {dot([62, 30], 0)}
    </>
  ),
  crash: (
    <>
      {line("M64 88 120 30")}
      {line("M120 30 164 76M64 88H158", "faint", true)}
      {node([120, 30], 0)}
      {node([64, 88], 1)}
      <circle cx="176" cy="88" r="14" fill="var(--paper)" stroke={colorOf("bad")} />
      {cross([176, 88])}
    </>
  ),
  // An undecided system has two possible futures.
  fork: (
    <>
      {line("M44 60H108", "quiet")}
      {line("M108 60C140 60 136 28 166 28H196", 0)}
      {line("M108 60C140 60 136 92 166 92H196", 1)}
      {dot([76, 60], "quiet")}
      {dot([108, 60], "quiet")}
      {dot([164, 28], 0)}
      {dot([164, 92], 1)}
      {node([44, 60], "quiet", "?")}
      {node([196, 28], 0, "0")}
      {node([196, 92], 1, "1")}
    </>
  ),
  // A chain of messages orders events.
  order: (
    <>
      {lane(26, 0)}
      {lane(60, 1)}
      {lane(94, 2)}
      {arrow([72, 26], [102, 50], 0)}
      {arrow([114, 60], [144, 84], 1)}
      {arrow([156, 94], [191, 39], 2)}
      {box([72, 26], 22, 0, "1")}
      {box([114, 60], 22, 1, "2")}
      {box([156, 94], 22, 2, "3")}
      {box([198, 26], 22, 0, "4")}
    </>
  ),
  retry: (
    <>
      {lane(30, 0)}
      {lane(90, 1)}
      {line("M60 30 76 60", 0)}
      {cross([80, 67])}
      {line("M64 24Q92 6 120 24", "quiet", true)}
      {arrow([124, 30], [154, 87], 0)}
      {arrow([162, 90], [192, 33], 1)}
      {dot([60, 30], 0)}
      {dot([124, 30], 0)}
      {tick([204, 18])}
    </>
  ),
  // Two copies differ, because their link is cut.
  replicas: (
    <>
      {line("M58 42H108M132 42H182")}
      {line("m118 30-5 8 6 8-5 8m13-24-5 8 6 8-5 8", "bad")}
      {node([58, 42], 0)}
      {node([182, 42], 1)}
      {box([58, 78], 56, 0, "x = 2")}
      {box([182, 78], 56, 1, "x = 1")}
    </>
  ),
  // Each node owns the keys on the arc before it.
  ring: (
    <>
      {line("M92 32A40 40 0 0 1 148 32", 1)}
      {line("M148 32A40 40 0 0 1 148 88", 2)}
      {line("M148 88A40 40 0 0 1 92 88", 3)}
      {line("M92 88A40 40 0 0 1 92 32", 0)}
      {dot([120, 20], 1)}
      {dot([160, 60], 2)}
      {dot([114, 99.5], 3)}
      {dot([126, 99.5], 3)}
      {dot([80, 60], 0)}
      {node([92, 32], 0)}
      {node([148, 32], 1)}
      {node([148, 88], 2)}
      {node([92, 88], 3)}
    </>
  ),
  logs: (
    <>
      {log(28, 0, [1, 1, 2, 3, 3])}
      {log(60, 1, [1, 1, 2, 3])}
      {log(92, 2, [1, 1])}
    </>
  ),
  // A system, and the verdicts on its promises.
  checklist: (
    <>
      {line("M70 34 40 86H100Z")}
      {node([70, 34], 0)}
      {node([40, 86], 1)}
      {node([100, 86], 2)}
      {tick([146, 34])}
      {tick([146, 60])}
      {cross([146, 86])}
      {line("M164 34H210M164 60H198M164 86H206")}
    </>
  ),
};
