/** Reads the prints and the exception of a finding. A cell can put anything into them, so every field is converted. */

const fieldsOf = (value: unknown) => Object(value) as Readonly<Record<string, unknown>>;
const listOf = (value: unknown) => (Array.isArray(value) ? value.slice(0, 500).map(fieldsOf) : []);
const textOf = (value: unknown) => (typeof value === "string" ? value : "");
const numberOf = (value: unknown) => (typeof value === "number" ? value : 0);
const levelOf = (value: unknown): "log" | "warn" | "error" =>
  value === "warn" || value === "error" ? value : "log";

function eventOf(value: unknown) {
  const { event, node, timeMs } = fieldsOf(value);
  return Number.isInteger(event)
    ? { event: numberOf(event), node: textOf(node), timeMs: numberOf(timeMs) }
    : undefined;
}

export function readPrints(value: unknown) {
  const { lines, omitted } = fieldsOf(value);
  return {
    lines: listOf(lines).map(({ level, text, ...place }) => ({
      level: levelOf(level),
      text: textOf(text),
      ...eventOf(place),
    })),
    omitted: numberOf(omitted),
  };
}

export function readThrown(value: unknown) {
  const { callers, during } = fieldsOf(value);
  const { seed, handler, state, message } = fieldsOf(during);
  const event = eventOf(during);
  return {
    callers: listOf(callers).map(({ cell, line, code }) => ({
      cell: textOf(cell),
      line: numberOf(line),
      code: textOf(code),
    })),
    during: event && {
      ...event,
      seed: numberOf(seed),
      handler: textOf(handler),
      state: textOf(state),
      message: textOf(message),
    },
  };
}

type During = { readonly node: string; readonly state: string; readonly message: string | null };

/** The arguments of a handler that has thrown. */
export function argumentsOf({ node, state, message }: During) {
  const before = { label: `State of ${node} before the event`, text: state };
  return message ? [before, { label: "Message", text: message }] : [before];
}
