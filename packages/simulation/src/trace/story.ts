import { resumedAtIn } from "../protocol/live.ts";
import type { Run } from "../runs/run.ts";
import { refuseExtraOptions } from "../values/options.ts";
import { httpText, liveDeeds, serviceTimerText } from "./live-story.ts";
import { fates, type Trace } from "./trace.ts";

/**
 * A run as text, with one line per event: the time, the node, the cause, and the messages sent with their arrival
 * times. It is for reading and for golden tests. Example:
 * `20.000 ms  B  receives Ping {"round":1} from A  sends Pong {"round":1} to A (at 31.002)`.
 *
 * @example
 * const _options = { nodes: 2, model: systemModel({ timing: asynchronous() }), until: { timeMs: 300 } };
 * console.log(storyOf(simulate(ping(), _options)));
 */
export function storyOf(run: Run): string {
  // eslint-disable-next-line prefer-rest-params -- a parameter would become part of the public signature
  refuseExtraOptions("storyOf", arguments[1]);
  const { trace, names } = run;
  const { events } = trace;
  const isOfService = (event: number) => resumedAtIn(events.state[event]) !== undefined;
  const effects = effectsByEvent(trace, names, isOfService);
  const latest = new Map<number, unknown>();
  const lines = Array.from({ length: trace.length }, (_, i) => {
    const cause = causeOf(trace, names, i, isOfService(i));
    const before = latest.get(events.node.at(i));
    const state = events.state[i];
    latest.set(events.node.at(i), state);
    const violated = run.violations
      .filter(({ event }) => event === i)
      .map(({ property }) => `VIOLATES ${property}`);
    return [
      `${inMs(events.at.at(i))} ms`,
      names[events.node.at(i)],
      cause,
      ...(isOfService(i) && state !== before ? liveDeeds(before, state) : []),
      ...(effects.get(i) ?? []),
      ...violated,
    ].join("  ");
  });
  return lines.join("\n");
}

const inMs = (microseconds: number): string => (microseconds / 1000).toFixed(3);

function causeOf(trace: Trace, names: readonly string[], event: number, isLive: boolean): string {
  const { events, envelopes, timers } = trace;
  const record = events.record.at(event);
  switch (trace.happening(event)) {
    case "message":
      return `receives ${messageText(envelopes.message[record], isLive)} from ${names[envelopes.from.at(record)]}`;
    case "timer":
      return isLive ? serviceTimerText(timers.name[record]!) : `timer "${timers.name[record]}"`;
    case "crash":
      return "crashes";
    case "start":
      return "starts";
    case "restart":
      return "restarts";
    case "sync":
      return "has written to disk";
    case "pause":
      return "pauses";
  }
}

function messageText(message: unknown, isLive: boolean): string {
  const http = isLive ? httpText(message) : null;
  if (http !== null) return http;
  const { type, ...fields } = message as { type: string };
  return Object.keys(fields).length > 0 ? `${type} ${JSON.stringify(fields)}` : type;
}

function effectsByEvent(
  { envelopes, timers }: Trace,
  names: readonly string[],
  isOfService: (event: number) => boolean,
): Map<number, string[]> {
  const effects = new Map<number, string[]>();
  const add = (event: number, text: string): void =>
    void effects.set(event, [...(effects.get(event) ?? []), text]);
  for (let i = 0; i < envelopes.length; i++) {
    const at = envelopes.arrivesAt.at(i);
    const fate = fates[envelopes.fate.at(i)]!;
    const when = at === Infinity ? fate : fate === "delivered" ? `at ${inMs(at)}` : `${fate} ${inMs(at)}`;
    add(
      envelopes.sentBy.at(i),
      `sends ${messageText(envelopes.message[i], isOfService(envelopes.sentBy.at(i)))} to ${names[envelopes.to.at(i)]} (${when})`,
    );
  }
  for (let i = 0; i < timers.length; i++)
    if (!isOfService(timers.setBy.at(i)))
      add(timers.setBy.at(i), `sets "${timers.name[i]}" for ${inMs(timers.dueAt.at(i))}`);
  return effects;
}
