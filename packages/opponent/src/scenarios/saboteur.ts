/** Strikes the messages of a running scenario. Every fault passes through `admit`, so no scenario leaves the limits, even while it is shrunk. */
import type { Fault, ScriptLine } from "@lightcone/simulation";
import type { Interceptor, Limits, SceneFault, SentMessage } from "@lightcone/simulation/parts";
import { Activity } from "../activity.ts";
import { Dice } from "./dice.ts";
import {
  type Address,
  type Blow,
  type Customer,
  type FaultKind,
  findLongestMs,
  type Scenario,
  type Storm,
  type Strike,
} from "./scenario.ts";
import type { Scene } from "./stage.ts";

/** The most faults of a scenario whose limits name no number. */
const MOST_FAULTS = 500;

/** Only the first messages and timers of a run are remembered. */
const MOST_REMEMBERED = 1_000;

/** No timer is awaited for longer than this after the last fault. */
export const LONGEST_WAIT_MS = 172_800_000;

/** A fault on a node takes effect just after its message is sent. */
const MOMENT_MS = 0.001;

/** A link between two services, or between one and its clients, whose name is empty. */
export type Link = { readonly from: string; readonly to: string };

/** `call` is the call that the message makes or answers. `request` is its method and its path. */
type Sighting = SentMessage & { readonly link: Link; readonly call: string; readonly request: string };

/** A message, with the number of the latest customer. */
export type Seen = Sighting & { readonly address: Address; readonly customer: number };

export type Timer = { readonly setMs: number; readonly dueMs: number };

/** A strike that has happened. */
export type Struck = Strike &
  Pick<Sighting, "link" | "request" | "atMs" | "message"> & {
    /** Whether it is a crash without a restart. */
    readonly isLasting: boolean;
    /** The messages that a crash has taken along. */
    readonly lost: Sighting[];
  };

/** A node that crashes at the end of this moment, and the number of messages that it has sent since the strike. */
type Dying = { readonly crash: Struck; sent: number };

type Fields = Partial<Record<"id" | "request" | "body", string>> & { readonly type: string };

const isSuccess = (message: SentMessage["message"]): boolean =>
  message.type === "Answer" && Number(Reflect.get(message, "status")) < 400;

export const nameLink = ({ from, to }: Link): string => `${from} ${to}`;

/** The `place` in the address of the nth message on a link since this customer has come. */
export const namePlace = (nth: number, customer: number, link: Link): string =>
  `${nth} ${customer} ${nameLink(link)}`;

export const isBetweenServices = ({ from, to }: Link): boolean => from !== "" && to !== "";

/** Whether the limits let this blow follow from a message on this link. */
export function mayStrike(limits: Limits, { kind, node }: Omit<Blow, "ms">, link: Link): boolean {
  const { from, to } = link;
  if (kind === "pause" || kind === "crash") return node === from || node === to;
  const { between = [from, to] } = limits[kind]!;
  return isBetweenServices(link) && between.includes(from) && between.includes(to);
}

export class Saboteur implements Interceptor {
  readonly struck: Struck[] = [];
  /** The same for a scenario. */
  readonly strikes: Strike[] = [];
  /** The same for the simulator, and as checks see it. */
  readonly faults: Fault[] = [];
  readonly sceneFaults: SceneFault[] = [];
  readonly seen: Seen[] = [];
  readonly timers: Timer[] = [];
  readonly links = new Map<string, Link>();
  readonly activity = new Activity();
  /** When the last of the timers so far is due. */
  lastDueMs = 0;
  /** When the last request is sent, and the last fault so far ends. */
  calmMs: number;
  /** The length of all faults together. */
  totalMs = 0;
  private readonly scene: Scene;
  private readonly scenario: Scenario;
  private readonly planned: ReadonlyMap<string, Strike>;
  private readonly storms: (Storm & { skip: number; times: number })[];
  private readonly dice: Dice;
  private readonly calls = new Map<string, Pick<Sighting, "call" | "request">>();
  private readonly counts = new Map<string, number>();
  private readonly byKind: Record<FaultKind, number> = { lose: 0, delay: 0, pause: 0, crash: 0 };
  /** For each call, its losses and delays, and whether its latest message is a success that has been spared. */
  private readonly byCall = new Map<string, { lose: number; delay: number; isAnswered: boolean }>();
  private readonly busyUntil = new Map<string, number>();
  private readonly dying = new Map<string, Dying>();
  private sentRequests = 0;
  private openRequests = 0;

  constructor(scene: Scene, scenario: Scenario, requests: readonly ScriptLine[]) {
    this.scene = scene;
    this.scenario = scenario;
    this.calmMs = requests.at(-1)?.atMs ?? 0;
    this.planned = new Map(scenario.strikes.map((strike) => [strike.address[scenario.addressedBy], strike]));
    this.storms = scenario.storms.map((storm) => ({ ...storm }));
    this.dice = new Dice(Math.floor(scenario.choiceSeed), "storms");
  }

  onTimer(ms: number, dueMs: number): void {
    this.activity.countTimer(ms);
    if (this.timers.length < MOST_REMEMBERED) this.timers.push({ setMs: addMs(dueMs, -ms), dueMs });
    if (ms < LONGEST_WAIT_MS) this.lastDueMs = Math.max(this.lastDueMs, dueMs);
  }

  onSend(sent: SentMessage): readonly Fault[] {
    const sighting = this.identify(sent);
    if (sent.message.type === "Call") this.activity.countCall(sighting.request);
    const known = this.faults.length;
    const address = this.address(sighting);
    const customer = this.latestCustomer.number;
    if (this.seen.length < MOST_REMEMBERED) this.seen.push(Object.assign(sighting, { address, customer }));
    const planned = this.planned.get(address[this.scenario.addressedBy]);
    if (!this.loseWithCrash(sighting) && !this.admit(planned, sighting, address))
      this.rage(sighting, address);
    const tally = this.byCall.get(sighting.call);
    if (tally) tally.isAnswered = isSuccess(sent.message) && this.faults.length === known;
    return this.faults.slice(known);
  }

  /** Whether the limits leave room for this blow after the strikes so far. */
  mayFollow({ kind, node }: Omit<Blow, "ms">, atMs: number): boolean {
    const { limits } = this.scene;
    const limit = limits[kind];
    if (limit === undefined || this.struck.length >= (limits.faults ?? MOST_FAULTS)) return false;
    if (this.byKind[kind] >= (limit.times ?? Infinity)) return false;
    return !("nodes" in limit) || (limit.nodes.includes(node!) && atMs > (this.busyUntil.get(node!) ?? -1));
  }

  private identify(sent: SentMessage): Sighting {
    const { from, to } = sent;
    const { type, id, request = "", body = "" } = sent.message as Fields;
    const link = { from: type === "Request" ? "" : from, to: type === "Reply" ? "" : to };
    if (!this.links.has(nameLink(link))) this.links.set(nameLink(link), link);
    if (type === "Call")
      this.calls.set(`${from} ${id}`, { call: `${from} ${to} ${request} ${body}`, request });
    if (type === "Call" || type === "Answer")
      return { ...sent, link, ...this.calls.get(`${type === "Call" ? from : to} ${id}`)! };
    if (type === "Request") this.noteRequest();
    else this.openRequests--;
    const customer = this.scenario.customers[Number(id!.slice(id!.lastIndexOf("-") + 1)) - 1]!;
    return { ...sent, link, call: String(customer.number), request };
  }

  /** If nobody waits, an equal call for a new customer is not a retry of one that has its answer. */
  private noteRequest(): void {
    if (this.openRequests === 0)
      for (const [call, { isAnswered }] of this.byCall) if (isAnswered) this.byCall.delete(call);
    this.openRequests++;
    this.sentRequests++;
  }

  private get latestCustomer(): Pick<Customer, "number" | "isProbe"> {
    return this.scenario.customers[Math.max(0, this.sentRequests - 1)] ?? { number: 0 };
  }

  private address({ link, call, message }: Sighting): Address {
    const { number } = this.latestCustomer;
    const name = `${message.type} ${call}`;
    return {
      call: `${this.count(name)} ${name}`,
      place: namePlace(this.count(`${number} ${nameLink(link)}`), number, link),
    };
  }

  private count(name: string): number {
    const nth = (this.counts.get(name) ?? 0) + 1;
    this.counts.set(name, nth);
    return nth;
  }

  private rage(sighting: Sighting, address: Address): void {
    const { number, isProbe } = this.latestCustomer;
    if (isProbe) return;
    for (const storm of this.storms) {
      const { link, after, fromMs = 0, share, drawMs, skip: _skip, times: _times, ...blow } = storm;
      if (storm.times === 0 || number < after || !mayStrike(this.scene.limits, blow, sighting.link)) continue;
      if (sighting.atMs < fromMs) continue;
      if (link !== undefined && link !== nameLink(sighting.link)) continue;
      if (storm.skip-- > 0 || !this.dice.chance(share)) continue;
      if (
        !this.admit(
          { ...blow, ms: Math.min(drawMs(), findLongestMs(this.scene.limits, blow.kind)) },
          sighting,
          address,
        )
      )
        continue;
      storm.times--;
      return;
    }
  }

  private admit(blow: Blow | undefined, sighting: Sighting, address: Address): boolean {
    if (blow === undefined || !this.isWithinLimits(blow, sighting)) return false;
    const { kind, node, ms } = blow;
    const { link, request, atMs, message, call } = sighting;
    const isLasting = kind === "crash" && this.scene.limits.crash!.upToMs === undefined;
    const struck = { ...blow, address, link, request, atMs, message, isLasting, lost: [] };
    this.strikes.push({ ...blow, address });
    this.struck.push(struck);
    this.byKind[kind]++;
    this.totalMs += ms;
    if (kind === "lose" || kind === "delay") {
      const tally = this.byCall.get(call) ?? { lose: 0, delay: 0, isAnswered: false };
      this.byCall.set(call, { ...tally, [kind]: tally[kind] + 1 });
      this.strikeMessage(blow, sighting);
    } else this.strikeNode(struck, node!, sighting);
    return true;
  }

  private isWithinLimits(blow: Blow, { link, call, atMs }: Sighting): boolean {
    const { limits } = this.scene;
    const { kind, ms } = blow;
    if (!this.mayFollow(blow, atMs) || !mayStrike(limits, blow, link)) return false;
    if (this.totalMs + ms > (limits.totalMs ?? Infinity)) return false;
    if (kind === "pause" || kind === "crash") return true;
    return (this.byCall.get(call)?.[kind] ?? 0) < (limits[kind]!.perCall ?? Infinity);
  }

  private strikeMessage({ kind, ms }: Blow, sent: SentMessage): void {
    const { from, to, nth, atMs } = sent;
    const forMs = this.scenario.latencyMs + ms;
    if (kind === "lose") this.add({ kind: "drop", from, to, nth }, tellOfMessage("lose", sent, atMs));
    else this.add({ kind: "delay", from, to, nth, forMs }, tellOfMessage("delay", sent, addMs(atMs, forMs)));
  }

  private strikeNode(struck: Struck, node: string, sighting: Sighting): void {
    const { kind, ms, isLasting } = struck;
    const timeMs = addMs(sighting.atMs, MOMENT_MS);
    const untilMs = isLasting ? Infinity : addMs(timeMs, ms);
    const told = { nodes: [node], message: null, timeMs, untilMs };
    const on = { atMs: timeMs };
    this.busyUntil.set(node, untilMs);
    if (kind === "pause") return this.add({ kind, node, on, forMs: ms }, { ...told, kind });
    // A receiver has not sent this message, so its own count from 1.
    this.dying.set(node, { crash: struck, sent: node === sighting.from ? 0 : 1 });
    if (node === sighting.from) this.loseWithCrash(sighting);
    this.add({ kind: "crash", node, on, disk: "synced" }, { ...told, kind: "crash" });
    if (isLasting) return;
    this.add({ kind: "restart", node, on: { atMs: untilMs } }, { ...told, kind: "restart", timeMs: untilMs });
  }

  /** A process that dies may never send a call or an answer that it has begun. Returns whether this message is lost. */
  private loseWithCrash(sighting: Sighting): boolean {
    const { from, to, nth, atMs } = sighting;
    const dying = this.dying.get(from);
    if (dying?.crash.atMs !== atMs) return false;
    const { loses = [], lost } = dying.crash;
    const place = dying.sent++;
    if (!isBetweenServices(sighting.link) || (loses !== "all" && !loses.includes(place))) return false;
    lost.push(sighting);
    this.add({ kind: "drop", from, to, nth, withCrash: true }, tellOfMessage("lose", sighting, atMs));
    return true;
  }

  private add(fault: Fault, told: SceneFault): void {
    this.faults.push(fault);
    this.sceneFaults.push(told);
    this.calmMs = Math.max(this.calmMs, told.untilMs === Infinity ? told.timeMs : told.untilMs);
  }
}

const tellOfMessage = (kind: "lose" | "delay", sent: SentMessage, untilMs: number): SceneFault => ({
  kind,
  nodes: [sent.from, sent.to],
  message: sent.message,
  timeMs: sent.atMs,
  untilMs,
});

/** The simulator counts whole microseconds. */
const addMs = (a: number, b: number): number => Math.round((a + b) * 1_000) / 1_000;
