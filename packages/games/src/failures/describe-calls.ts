/** The sentences of a failure about single calls: one that is refused, and attempts that differ. */
import { decodedPaths, isRecord, type Phrase, phrase } from "@lightcone/base";
import { brief } from "@lightcone/diagrams/scene";
import type { Execution, ExecutionEnvelope, Run } from "@lightcone/simulation";
import { httpText } from "@lightcone/simulation/parts";

type Content = { readonly body?: string; readonly headers?: Readonly<Record<string, string>> };
type Fields = Content & { readonly id: number; readonly request?: string; readonly status?: number };

/** A call of a service, and its answer if one was sent. */
type Exchange = {
  readonly call: ExecutionEnvelope & Fields & { readonly request: string };
  answer?: ExecutionEnvelope & Fields;
};

const LONGEST_QUOTE = 60;

export const quote = (text: string, most = LONGEST_QUOTE): string => brief(decodedPaths(text), most);

/** The result has the exchanges by the envelopes of their calls and of their answers. */
function readExchanges({ envelopes, messages }: Execution): Map<number, Exchange> {
  const byId = new Map<string, Exchange>();
  const exchanges = new Map<number, Exchange>();
  for (const [place, envelope] of envelopes.entries()) {
    if (envelope.isCopy || httpText(messages[envelope.message]) === null) continue;
    const sent = { ...(messages[envelope.message] as Fields), ...envelope };
    const { request, id, from, to } = sent;
    if (request !== undefined) byId.set(`${from} ${id}`, { call: { ...sent, request } });
    const exchange = byId.get(`${request === undefined ? to : from} ${id}`);
    if (exchange === undefined) continue;
    if (request === undefined) exchange.answer = sent;
    exchanges.set(place, exchange);
  }
  return exchanges;
}

const listExchanges = (execution: Execution): Exchange[] => [...new Set(readExchanges(execution).values())];

/** The statuses that can mean a mistake in the call itself. */
const BAD_CALLS = [400, 404, 405];

/** A call that fits no route is surely a mistake, and so the likely cause. A route may refuse one on purpose, which is only a clue. */
export function describeRefusedCall(run: Run, execution: Execution): Record<"causes" | "clues", Phrase[]> {
  const refused = listExchanges(execution).filter(({ answer }) => BAD_CALLS.includes(answer?.status ?? 0));
  const misdirected = refused.find(({ answer }) => run.trace.missingRoutes.has(answer!.sentBy));
  const { call, answer } = misdirected ?? refused[0] ?? {};
  if (call === undefined) return { causes: [], clues: [] };
  const { status, body } = answer!;
  const sentence = phrase("badCall", {
    request: quote(call.request, 80),
    node: execution.nodes[call.to]!,
    status: body ? phrase("namedValue", { name: status!, value: quote(body, 120) }) : status!,
  });
  return misdirected ? { causes: [sentence], clues: [] } : { causes: [], clues: [sentence] };
}

/** The first retry that has another key than the attempt before it. */
export function describeChangedKey(execution: Execution): Phrase[] {
  const origins = listOrigins(execution);
  const latest = new Map<string, Exchange>();
  for (const exchange of listExchanges(execution)) {
    const { from, to, request, body = "", sentBy } = exchange.call;
    const [path] = request.split("?");
    // After a restart, only the body shows that two calls have the same purpose.
    const byOrigin = `${from} ${to} ${path} for ${origins[sentBy]}`;
    const byBody = `${from} ${to} ${path} with ${body}`;
    const beforeCrash = body === "" ? undefined : latest.get(byBody);
    const earlier =
      latest.get(byOrigin) ??
      (beforeCrash && hasCrashedBetween(execution, beforeCrash, exchange) ? beforeCrash : undefined);
    const sentence = earlier && isRetried(earlier, exchange) ? compareAttempts(earlier, exchange) : undefined;
    if (sentence !== undefined) return [sentence];
    latest.set(byOrigin, exchange).set(byBody, exchange);
  }
  return [];
}

/** For each event, the one in which its node began this piece of work, such as the arrival of a request. */
function listOrigins(execution: Execution): number[] {
  const exchanges = readExchanges(execution);
  const origins: number[] = [];
  for (const [event, { node, setBy, envelope = -1 }] of execution.events.entries()) {
    const { call } = exchanges.get(envelope) ?? {};
    origins.push(origins[setBy ?? (call?.from === node ? call.sentBy : -1)] ?? event);
  }
  return origins;
}

const hasCrashedBetween = (
  { events }: Execution,
  { call: first }: Exchange,
  { call: second }: Exchange,
): boolean =>
  events.slice(first.sentBy, second.sentBy).some(({ kind, node }) => kind === "crash" && node === first.from);

/** Whether the caller has heard of no success when it makes the later call. */
function isRetried({ call, answer }: Exchange, later: Exchange): boolean {
  const hasSucceeded = (answer?.deliveredBy ?? Infinity) <= later.call.sentBy && answer!.status! < 400;
  return call.sentBy < later.call.sentBy && !hasSucceeded;
}

/** Calls that differ in more than one place are not attempts of the same call. */
function compareAttempts({ call: first }: Exchange, { call: second }: Exchange): Phrase | undefined {
  const before = listParts(first);
  const after = listParts(second);
  const names = [...new Set([...before.keys(), ...after.keys()])];
  const [name, other] = names.filter((each) => before.get(each) !== after.get(each));
  if (name === undefined || other !== undefined || name === WHOLE_BODY) return undefined;
  const describe = (value: string | undefined) =>
    value === undefined ? phrase("isEmpty") : phrase("quoted", { text: quote(value) });
  return phrase("attemptsDiffer", {
    request: quote(second.request.split("?")[0]!),
    name,
    first: describe(before.get(name)),
    second: describe(after.get(name)),
  });
}

const WHOLE_BODY = "";

/** The places that can hold a key: headers, parameters and the fields of a body. A read has no key. */
function listParts({ request, headers = {}, body = "" }: Exchange["call"]): Map<string, string> {
  if (request.startsWith("GET ")) return new Map();
  const parameters = request.split("?")[1]?.split("&") ?? [];
  return new Map([
    ...parameters.map((pair): [string, string] => [pair.split("=")[0]!, pair.slice(pair.indexOf("=") + 1)]),
    ...Object.entries(readFields(body)).map(([name, value]): [string, string] => [
      name,
      typeof value === "string" ? value : JSON.stringify(value),
    ]),
    ...Object.entries(headers),
  ]);
}

function readFields(body: string): object {
  try {
    const data: unknown = JSON.parse(body);
    return isRecord(data) ? data : { [WHOLE_BODY]: body };
  } catch {
    return { [WHOLE_BODY]: body };
  }
}
