/** Runs the handlers of one node with real time, real chance and a real disk. A sync blocks the whole node. */
import { type Context, type Delay, type Effect, Mistake } from "@lightcone/simulation";
import {
  type AnyProtocol,
  checkStep,
  handlerMissing,
  type Tagged,
  unknownNode,
} from "@lightcone/simulation/parts";
import type { Disk } from "./disk.ts";
import type { Timers } from "./timers.ts";

export type Answer = Extract<Effect, { type: "reply" | "refuse" }>;

export type ClientRequest = { readonly id: string; readonly client: string; readonly operation: unknown };

type MachineHost = Pick<Context, "self" | "cluster"> & {
  readonly disk: Disk;
  readonly timers: Timers;
  send(to: string, message: Tagged): void;
  answer(answer: Answer): void;
};

type Action = Exclude<Effect, { type: "choose" }>;

export class Machine {
  /** Null until a topology arrives. */
  neighbors: readonly string[] | null = null;
  private readonly protocol: AnyProtocol;
  private readonly host: MachineHost;
  private state = null as never;

  constructor(protocol: AnyProtocol, host: MachineHost) {
    this.protocol = protocol;
    this.host = host;
  }

  start(): void {
    const { protocol, host } = this;
    const { found } = host.disk;
    if (found !== null && protocol.durable && protocol.onRestart)
      return this.step("onRestart", protocol.onRestart(found.durable as never, this.context()));
    const actions = this.resolve("init", protocol.init(this.context()));
    if (protocol.durable) this.sync(); // as in the simulator, the first state is on disk
    for (const action of actions) this.perform(action, "init");
  }

  deliver(from: string, message: Tagged): void {
    const { protocol } = this;
    if (!Object.hasOwn(protocol.onMessage, message.type)) handlerMissing(protocol, "onMessage", message.type);
    const handler = protocol.onMessage[message.type]!;
    this.step(
      `onMessage.${message.type}`,
      handler(this.state, message as never, { ...this.context(), from }),
    );
  }

  request({ id, client, operation }: ClientRequest): void {
    this.step(
      "onRequest",
      this.protocol.onRequest!(this.state, { id, operation }, { ...this.context(), client }),
    );
  }

  private context(): Context {
    const { self, cluster } = this.host;
    const peers = cluster.filter((node) => node !== self);
    const clock = Date.now();
    return {
      self,
      cluster,
      peers,
      neighbors: this.neighbors ?? peers,
      clock,
      interval: { earliestMs: clock, latestMs: clock + 1 },
      sign: (value) => ({ by: self, value }),
    };
  }

  private step(handler: string, result: readonly unknown[]): void {
    for (const action of this.resolve(handler, result)) this.perform(action, handler);
  }

  /** Takes the next state, and replaces each choice with the effects that follow from it. */
  private resolve(handler: string, result: readonly unknown[]): Action[] {
    const { protocol } = this;
    checkStep(result, protocol, handler, this.host.self, this.state);
    this.state = result[0] as never;
    return (result.slice(1) as Effect[]).flatMap((effect) => {
      if (effect.type !== "choose") return [effect];
      const { choice } = effect;
      const onChoice = protocol.onChoice?.[choice] ?? handlerMissing(protocol, "onChoice", choice);
      return this.resolve(`onChoice.${choice}`, onChoice(this.state, pick(effect) as never, this.context()));
    });
  }

  private perform(action: Action, handler: string): void {
    const { host } = this;
    switch (action.type) {
      case "send":
        if (!host.cluster.includes(action.to)) unknownNode(action.to, handler, host.cluster);
        return host.send(action.to, action.message as Tagged);
      case "setTimer": {
        const { timer, key, delay } = action;
        return host.timers.set(["protocol", timer, key], drawMs(delay), () =>
          this.step(
            `onTimer.${timer}`,
            this.protocol.onTimer[timer]!(this.state, { ...this.context(), key }),
          ),
        );
      }
      case "cancelTimer":
        return host.timers.cancel(["protocol", action.timer, action.key]);
      case "sync":
        return this.sync();
      case "reply":
      case "refuse":
        return host.answer(action);
      case "invoke":
      case "complete":
        throw new Mistake(
          `${handler} returned ${action.type}(), which only clients use. Host the protocol of the servers.`,
        );
    }
  }

  private sync(): void {
    const { protocol } = this;
    if (!protocol.durable)
      throw new Mistake(
        `The protocol "${protocol.name}" asked for a sync, but has nothing durable: add durable: (state) => ....`,
      );
    this.host.disk.write(protocol.durable(this.state));
  }
}

function drawMs(delay: Delay): number {
  if ("afterMs" in delay) return delay.afterMs;
  if ("exponentialMs" in delay) return -delay.exponentialMs * Math.log(1 - Math.random());
  const [least, most] = delay.betweenMs;
  return least + Math.random() * (most - least);
}

function pick({ values, weights }: Extract<Effect, { type: "choose" }>): unknown {
  const shares = weights ?? values.map(() => 1);
  let left = Math.random() * shares.reduce((sum, share) => sum + share, 0);
  return values.at(shares.findIndex((share) => (left -= share) < 0));
}
