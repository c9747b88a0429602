import { type Report, wordsOf } from "@lightcone/histories/examine";
import type { Value } from "@lightcone/simulation";
import { type Child, folded, foldedTable, html, type Markup } from "../markup/markup.ts";
import { renderHtml } from "../markup/render-html.ts";
import { failureStyleSheet } from "../report/failure-view.ts";
import { standalonePage } from "../report/report-page.ts";
import { reportGist, reportView } from "../report/report-view.ts";
import { grouped } from "../shown/numbers.ts";
import { layOut } from "../space-time/layout.ts";
import { momentAt } from "../space-time/scale.ts";
import { draw } from "../space-time/space-time.ts";
import { headerSvg } from "../svg/header.ts";
import { svg } from "../svg/svg.ts";
import { messageText } from "../words/message.ts";
import { brief, visible } from "../words/visible.ts";
import { type Excerpt, executionOfMessages, fittingMessages, stepMicros } from "./excerpt.ts";
import type { ProcessTrace, TracedMessage, TracedOperation } from "./trace.ts";
import { violationScene } from "./violation-scene.ts";

export type ProcessesPage = {
  readonly title: string;
  /** The lines about a failure that is not in the history, such as a crash. */
  readonly problem: readonly string[];
  readonly report: Report | null;
  readonly facts: readonly (readonly [label: string, text: string])[];
  readonly trace: ProcessTrace;
  /** The operation that shows the violation. Without one, the page shows the end of the test. */
  readonly violation: TracedOperation | null;
  /** An earlier operation that the verdict cites. The cause of the violation is often near it. */
  readonly origin: TracedOperation | null;
};

const most = { operations: 2000, faults: 1000, linesOfAllLogs: 6000, lineLength: 1000 };

const outcomes = { ok: "served", fail: "failed", info: "unknown" };
const fates = {
  delivered: "delivered",
  lost: "lost",
  "to-crashed": "receiver was down",
  pending: "under way at the end",
};

const seconds = (ms: number | null) => (ms === null ? "" : (ms / 1000).toFixed(4));

/** A test of real processes as one HTML file without scripts: the violation as a scene, the verdict, the messages, the history and the logs. */
export function standaloneProcessesPage({
  title,
  problem,
  report,
  facts,
  trace,
  violation: focus,
  origin,
}: ProcessesPage): string {
  const [gist, ...details] = problem;
  const logLines = Math.floor(most.linesOfAllLogs / trace.nodes.length);
  const content = html(
    "div",
    {},
    gist !== undefined &&
      html(
        "div",
        "lc-report lc-tone-bad",
        html("p", "lc-gist", gist),
        html("p", { style: "white-space: pre-wrap" }, details.join("\n")),
      ),
    ...verdictView(trace, report, focus, origin),
    html("ul", {}, ...facts.map(([label, text]) => html("li", {}, html("b", {}, `${label}: `), text))),
    section("Messages", [
      folded(
        { name: "lc-more", isOpen: focus === null },
        ["The messages as a diagram"],
        html(
          "p",
          "lc-aside",
          "Events are evenly spaced, whatever the time between them. Messages of participants without a lane are left out.",
        ),
        ...(origin === null ? [] : originView(trace, origin)),
        ...messagesView(trace, focus),
      ),
    ]),
    section("History", historyView(trace, focus)),
    section(
      "Logs",
      trace.nodes.map((node) => logView(node, focus?.untilMs ?? Infinity, logLines)),
    ),
  );
  return standalonePage(title, renderHtml(content), "Lightcone", failureStyleSheet);
}

/** If one operation shows the violation, its scene comes first, and the checker's whole report is folded. */
function verdictView(
  trace: ProcessTrace,
  report: Report | null,
  focus: TracedOperation | null,
  origin: TracedOperation | null,
): Child[] {
  if (report === null) return [];
  const whole = reportView(report, { namesSource: false });
  if (focus === null) return [whole];
  const [reason = reportGist(report)] = wordsOf(report).details;
  return [
    violationScene(
      trace,
      focus,
      origin,
      report.kind === "checked" && report.workload ? visible(report.why ?? reason) : reason,
    ),
    folded({ name: "lc-file", isOpen: false }, ["The checker's report"], whole),
  ];
}

const section = (title: string, parts: readonly Child[]) =>
  html("section", { class: "lc-report", style: "border: 0; padding: 0" }, html("h2", {}, title), ...parts);

/** At most `count` items, of which most come before the index, and words for that range. */
function around<T>(items: readonly T[], index: number, count: number): [readonly T[], string] {
  if (items.length <= count) return [items, grouped(items.length)];
  const from = Math.max(0, Math.min(index - Math.floor(0.8 * count), items.length - count));
  return [
    items.slice(from, from + count),
    `${grouped(from + 1)} to ${grouped(from + count)} of ${grouped(items.length)}`,
  ];
}

function originView(trace: ProcessTrace, origin: TracedOperation): Child[] {
  const { client, request, node, sinceMs, untilMs } = origin;
  const messages = fittingMessages(
    trace.messages.filter(({ sentAtMs }) => sentAtMs >= sinceMs),
    origin,
  );
  if (messages.length === 0 || messages[0]!.sentAtMs > untilMs) return []; // the trace has dropped that part
  const { arrivedAtMs, sentAtMs } = messages.at(-1)!;
  const faults = trace.faults
    .filter((fault) => fault.sinceMs <= untilMs && (fault.untilMs ?? Infinity) >= sinceMs)
    .map(({ text }) => text);
  return [
    html(
      "p",
      "lc-reason",
      `This diagram begins at the earlier request in the verdict, after ${seconds(sinceMs)} s: ${client} sent ${request} to ${node}. Faults at that time: ${faults.join("; ") || "none"}. Scroll right for later messages.`,
    ),
    diagram(
      "Space-time diagram of the earlier request",
      "ltr",
      executionOfMessages(trace, messages, arrivedAtMs ?? sentAtMs, null),
    ),
    messageTable("The messages after that request as a table", messages),
  ];
}

function messagesView(trace: ProcessTrace, focus: TracedOperation | null): Child[] {
  const last = trace.messages.findLast(
    ({ to, sentAtMs }) =>
      focus === null || (to === focus.client && sentAtMs >= focus.sinceMs && sentAtMs <= focus.untilMs),
  );
  const endMs = last?.arrivedAtMs ?? last?.sentAtMs ?? focus?.untilMs ?? 0;
  const messages = fittingMessages(
    trace.messages.filter(({ sentAtMs }) => sentAtMs <= endMs).reverse(),
    focus,
  ).reverse();
  if (messages.length === 0) return [html("p", {}, "No message was sent.")];
  if (focus && !trace.hasAllMessages && messages.at(-1)!.sentAtMs < focus.sinceMs)
    return [
      html("p", {}, "The test had too many messages to keep those around the violation. Run a shorter one."),
    ];
  const fault = trace.faults.findLast(({ sinceMs }) => sinceMs <= endMs);
  const lastFault = fault ? ` The last fault began after ${seconds(fault.sinceMs)} s: ${fault.text}.` : "";
  const end = focus
    ? `The diagram ends at the violation, after ${seconds(endMs)} s: ${focus.client} sent ${focus.request} to ${focus.node} and got ${focus.result}.`
    : "The diagram shows the end of the test.";
  return [
    html("p", "lc-reason", `${end}${lastFault} Scroll left for earlier messages.`),
    diagram("Space-time diagram", "rtl", executionOfMessages(trace, messages, endMs, focus)),
    messageTable("The drawn messages as a table", messages),
  ];
}

const messageTable = (title: string, messages: readonly TracedMessage[]) =>
  foldedTable(
    title,
    ["Sent (s)", "From", "To", "Message", "Fate", "Arrived (s)"],
    messages.map(({ sentAtMs, from, to, body, fate, arrivedAtMs }) => [
      seconds(sentAtMs),
      from,
      to,
      messageText(body as Value),
      fates[fate],
      seconds(arrivedAtMs),
    ]),
  );

/** A box that runs from right to left begins scrolled to the end of time. The names of the lanes lie on top of it. */
function diagram(label: string, dir: "ltr" | "rtl", execution: Excerpt): Markup {
  const layout = layOut(execution, {
    orientation: "horizontal",
    width: Math.max(1120, 36 * execution.events.length),
  });
  const even = draw(layout);
  // The names of the lanes would cover the first number.
  const ticks = even.axis.ticks.slice(1).flatMap((tick) => {
    const step = momentAt(layout.frame.scale, tick.from.x) / stepMicros;
    const atMs = execution.timesMs[Number(step.toFixed(1))]; // a tick between two events has no time
    return atMs === undefined ? [] : [{ ...tick, text: seconds(atMs) }];
  });
  const drawing = { ...even, axis: { ...even.axis, ticks, unit: "s" } };
  const picture = {
    role: "img",
    "aria-label": `Messages among ${execution.nodes.join(", ")}. The table below lists them.`,
    dir: "ltr",
    style: `width: ${drawing.width}px`,
  };
  return html(
    "div",
    { style: "position: relative; margin-block: 0.5rem" },
    html(
      "div",
      {
        role: "group",
        "aria-label": label,
        tabindex: 0,
        dir,
        style: "overflow-x: auto",
      },
      html("div", picture, withoutRoles(svg(drawing))),
    ),
    html(
      "div",
      { style: "position: absolute; top: 0; left: 0; pointer-events: none" },
      headerSvg(drawing, layout.frame.start - 6),
    ),
  );
}

/** The labels of events speak of states, handlers and simulated times, which do not apply here. The table takes their place. */
const withoutRoles = ({ tag, attributes, children }: Markup): Markup => ({
  tag,
  attributes: Object.fromEntries(
    Object.entries(attributes).filter(([name]) => !/^(role|tabindex|aria-)/.test(name)),
  ),
  children: children
    .filter((child) => typeof child === "string" || child.tag !== "title")
    .map((child) => (typeof child === "string" ? child : withoutRoles(child))),
});

function historyView({ operations, faults }: ProcessTrace, focus: TracedOperation | null): Child[] {
  const [shown, range] = around(operations, focus ? operations.indexOf(focus) : Infinity, most.operations);
  const rows = shown.map((operation) => {
    const { lines, sinceMs, untilMs, client, node, request, type, result } = operation;
    const outcome = operation === focus ? "✗ violation" : outcomes[type];
    return [lines.join(", "), seconds(sinceMs), seconds(untilMs), client, node, request, outcome, result];
  });
  const [shownFaults, faultRange] = around(faults, 0, most.faults);
  return [
    foldedTable(
      `Operations (${range})`,
      ["Lines", "Start (s)", "End (s)", "Client", "Node", "Request", "Outcome", "Result"],
      rows,
    ),
    faults.length > 0 &&
      foldedTable(
        `Faults (${faultRange})`,
        ["Start (s)", "End (s)", "Fault"],
        shownFaults.map(({ sinceMs, untilMs, text }) => [seconds(sinceMs), seconds(untilMs), text]),
      ),
  ];
}

function logView({ name, log }: ProcessTrace["nodes"][number], focusMs: number, count: number): Markup {
  if (log.length === 0) return html("p", "lc-aside", `${name} wrote nothing to its standard error.`);
  const [lines, range] = around(
    log,
    log.findLastIndex(({ atMs }) => atMs <= focusMs),
    count,
  );
  const text = lines
    .map((line) => `${seconds(line.atMs)}  ${brief(line.text.replaceAll("\t", "  "), most.lineLength)}`)
    .join("\n");
  const box = {
    class: "lc-scrolls",
    role: "group",
    "aria-label": `Log of ${name}`,
    tabindex: 0,
    style: "white-space: pre; font: 0.8125rem/1.5 var(--mono)",
  };
  return folded({ name: "lc-more", isOpen: false }, [`Lines of ${name} (${range})`], html("div", box, text));
}
