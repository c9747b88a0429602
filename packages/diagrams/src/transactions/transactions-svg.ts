import type { TransactionVerdict } from "@lightcone/histories/transactions";
import { textWidth } from "../space-time/type-size.ts";
import { element, type SvgElement } from "../svg/element.ts";
import { renderSvg } from "../svg/render-svg.ts";
import { styleSheet } from "../svg/style-sheet.ts";
import { textElement } from "../svg/text.ts";
import { levelRows } from "./levels.ts";
import { anomalyPicture, type AnomalyPicture, type Arrow, type Box } from "./picture.ts";
import { transactionsSummary } from "./transactions-view.ts";

const WIDTH = 680;
const LINE = 18;
const EDGE = 20;
/** The horizontal places of the arrow that closes the cycle, of the boxes, and of the arrows between them. */
const X = { rail: EDGE + 2, box: EDGE + 26, arrow: EDGE + 50 };

const rules = `
.lc-diagram.lc-transactions text { font-size: 13px; text-anchor: start; white-space: pre; }
.lc-transactions .lc-strong { font-weight: 600; }
.lc-transactions .lc-soft { fill: var(--lc-quiet); }
.lc-transactions .lc-transaction-box { fill: none; stroke: var(--lc-quiet); }
.lc-transactions .lc-cause { fill: var(--lc-accent); font-weight: 600; }
.lc-transactions .lc-by-ww, .lc-transactions .lc-by-gap { color: var(--lc-ink); }
.lc-transactions .lc-by-wr { color: var(--lc-accent); }
.lc-transactions .lc-by-rw, .lc-transactions .lc-is-violated { color: var(--lc-trouble); }
.lc-transactions .lc-by-realtime { color: var(--lc-quiet); }
.lc-transactions .lc-is-holds { color: var(--lc-node-2); }
.lc-transactions .lc-is-unknown { color: var(--lc-node-1); }
.lc-transactions path { stroke: currentColor; stroke-width: 2; }
.lc-by-rw .lc-shaft { stroke-dasharray: 6 5; }
.lc-by-realtime .lc-shaft, .lc-by-gap .lc-shaft { stroke-dasharray: 0.1 5; }
`;

/** The elements so far, and the place below them. */
type Sheet = { readonly elements: SvgElement[]; y: number };

/**
 * A verdict on transactions as a standalone file: its summary, the picture of one anomaly, and the six levels. It follows
 * the reader's light or dark theme. `anomaly` is an index into `verdict.anomalies`.
 */
export function standaloneTransactionsSvg(verdict: TransactionVerdict, anomaly = 0): string {
  const summary = transactionsSummary(verdict);
  const sheet: Sheet = { elements: [], y: EDGE };
  write(sheet, summary, EDGE, "lc-strong");
  const chosen = verdict.anomalies[anomaly];
  if (chosen !== undefined) drawAnomaly(sheet, anomalyPicture(chosen));
  sheet.y += LINE;
  for (const { name, kind, finding, detail } of levelRows(verdict)) {
    const y = sheet.y + 13;
    sheet.elements.push(
      textElement(name, { x: EDGE, y }, {}),
      textElement(finding, { x: 160, y }, { class: `lc-strong lc-is-${kind}` }),
    );
    write(sheet, detail, 245, "lc-soft");
    sheet.y += 3;
  }
  const size = { width: WIDTH, height: sheet.y + EDGE };
  const attributes = { class: "lc-diagram lc-transactions", viewBox: `0 0 ${WIDTH} ${size.height}`, ...size };
  return renderSvg(
    element("svg", { xmlns: "http://www.w3.org/2000/svg", ...attributes }, [
      element("title", {}, [summary]),
      element("style", {}, [styleSheet + rules]),
      element("rect", { class: "lc-paper", ...size }),
      ...sheet.elements,
    ]),
  );
}

function drawAnomaly(sheet: Sheet, { title, why, caption, boxes }: AnomalyPicture): void {
  sheet.y += LINE;
  write(sheet, title, EDGE, "lc-strong");
  write(sheet, why, EDGE);
  if (boxes.length > 0) write(sheet, caption, EDGE, "lc-soft");
  sheet.y += 10;
  const start = sheet.y + LINE;
  for (const box of boxes) {
    drawBox(sheet, box);
    if (box.arrow === null) sheet.y += 10;
    else drawArrow(sheet, box.arrow, box === boxes.at(-1) ? start : null);
  }
}

function drawBox(sheet: Sheet, { name, about, lines }: Box): void {
  const y = sheet.y;
  sheet.y += 8;
  write(sheet, `${name} (${about})`, X.box + 12, "lc-strong");
  for (const { text, roles } of lines) write(sheet, text, X.box + 12, roles.length > 0 ? "lc-cause" : "");
  sheet.y += 8;
  const size = { width: WIDTH - EDGE - X.box, height: sheet.y - y };
  sheet.elements.push(element("rect", { class: "lc-transaction-box", x: X.box, y, ...size, rx: 6 }));
}

/** Draws an arrow to the next box, or back up to the first one at the height `backTo`. */
function drawArrow(sheet: Sheet, { kind, label, heading, why }: Arrow, backTo: number | null): void {
  const from = sheet.y;
  sheet.y += 10;
  write(sheet, `${label} · ${heading}`, X.arrow + 16, `lc-strong lc-by-${kind}`);
  write(sheet, why, X.arrow + 16);
  sheet.y += 12;
  const [shaft, head] =
    backTo === null
      ? [`V${sheet.y - 2}`, `M${X.arrow - 5} ${sheet.y - 9} l5 7 l5 -7`]
      : [`V${sheet.y} H${X.rail} V${backTo} H${X.box - 2}`, `M${X.box - 9} ${backTo - 5} l7 5 l-7 5`];
  sheet.elements.push(
    element("g", { class: `lc-by-${kind}` }, [
      element("path", { class: "lc-shaft", d: `M${X.arrow} ${from} ${shaft}` }),
      element("path", { d: head }),
    ]),
  );
}

function write(sheet: Sheet, text: string, x: number, name = ""): void {
  const boldness = /lc-strong|lc-cause/.test(name) ? 1.1 : 1;
  for (const line of linesOf(text, (WIDTH - EDGE - 12 - x) / boldness)) {
    sheet.elements.push(textElement(line, { x, y: sheet.y + 13 }, name === "" ? {} : { class: name }));
    sheet.y += LINE;
  }
}

/** Breaks a text at spaces, and inside a word that is longer than a line, as values can be. */
function linesOf(text: string, width: number): readonly string[] {
  const pieces = text
    .split(/(?<= )/)
    .flatMap((word) => (textWidth(word, "name") > width ? [...word] : [word]));
  const lines = [""];
  let used = 0;
  for (const piece of pieces) {
    const own = textWidth(piece, "name");
    if (used + own > width) {
      lines.push("");
      used = 0;
    }
    lines[lines.length - 1] += piece;
    used += own;
  }
  return lines.map((line) => line.trimEnd());
}
