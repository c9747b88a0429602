/** The faults and requests of one run, written down in the order of time. */
import { crash, type Fault, partition, pause, restart, type SimulateOptions } from "lightcone/simulation";
import { clientsFor, type Order } from "./clients.ts";

/** The smallest step of simulated time. */
export const instantMs = 0.001;

export type Setting = Pick<SimulateOptions, "model"> & {
  readonly nodes: readonly string[];
  readonly seed: number;
};

/** A fault whose duration is known only when it ends. */
type Lasting = { readonly sinceMs: number; forMs: number; readonly faults: (forMs: number) => Fault[] };

const foreverMs = 60_000;

export class Schedule {
  readonly setting: Setting;
  nowMs = 0;
  /** The end of the faults, if the judge adds some of its own. */
  calmAtMs: number | null = null;
  /** The ids of the requests whose clients wait for a result. */
  protected readonly awaited: string[] = [];
  private readonly faults: Fault[] = [];
  private readonly lasting: Lasting[] = [];
  private readonly orders: Record<string, Order[]> = {};
  private reconnect: (() => void)[] = [];

  constructor(setting: Setting) {
    this.setting = setting;
  }

  get nodes(): readonly string[] {
    return this.setting.nodes;
  }

  /** All other servers. Scripts take only as many as their cluster has. */
  except(...excluded: string[]) {
    return this.nodes.filter((node) => !excluded.includes(node)) as [string, string, string, string];
  }

  /** Successive seeds take the variants in turn. */
  variant<Value>(...values: Value[]): Value {
    return values.at((this.setting.seed - 1) % values.length)!;
  }

  options(untilMs = this.nowMs, onResult?: (id: string) => void): SimulateOptions {
    const faults = [
      ...this.faults,
      ...this.lasting.flatMap((fault) => (fault.forMs > 0 ? fault.faults(fault.forMs) : [])),
    ];
    const clients = Object.keys(this.orders).length > 0 && { workload: clientsFor(this.orders, onResult) };
    return { ...this.setting, faults, ...clients, until: { timeMs: untilMs } };
  }

  /** Equal plans give equal runs. */
  protected get plan(): string {
    return JSON.stringify([this.options().faults, this.orders]);
  }

  wait(ms: number): void {
    this.nowMs += ms;
  }

  /** From now on, two servers are connected only if one of the groups has both. Clients reach every server. */
  connect(...groups: (readonly string[])[]): void {
    for (const end of this.reconnect) end();
    const atMs = this.nowMs;
    this.reconnect = this.nodes.flatMap((a, i) => {
      const apart = this.nodes
        .slice(i + 1)
        .filter((b) => !groups.some((group) => group.includes(a) && group.includes(b)));
      return apart.length === 0
        ? []
        : [this.begin((forMs) => [partition({ groups: [[a], apart] }, { atMs, forMs })])];
    });
  }

  heal(): void {
    this.connect(this.nodes);
  }

  /** Loses the messages in one direction, until the returned function is called. */
  block(from: readonly string[], to: readonly string[]): () => void {
    const atMs = this.nowMs;
    return this.begin((forMs) => [partition({ from, to }, { atMs, forMs })]);
  }

  pause(node: string, forMs: number): void {
    this.faults.push(pause(node, { atMs: this.nowMs, forMs }));
  }

  /** Pauses a server until the returned function is called. It then handles everything that has arrived. */
  suspend(node: string): () => void {
    const atMs = this.nowMs;
    return this.begin((forMs) => [pause(node, { atMs, forMs })]);
  }

  crash(node: string, disk: "synced" | "latest" = "synced"): void {
    this.faults.push(crash(node, { atMs: this.nowMs, disk }));
  }

  /** Crashes servers and restarts them at once. By default, their disks lose everything that was not synced. */
  reboot(nodes: readonly string[], disk?: "synced" | "latest"): void {
    for (const node of nodes) this.crash(node, disk);
    this.wait(0.1);
    this.faults.push(...nodes.map((node) => restart(node, { atMs: this.nowMs })));
    this.wait(instantMs);
  }

  /** A client starts on a list of operations. Returns the id of the last one. */
  request(
    client: string,
    to: string,
    operations: readonly unknown[],
    giveUpMs: number | null = null,
  ): string {
    const orders = (this.orders[client] ??= []);
    for (const operation of operations) {
      orders.push({ atMs: this.nowMs, to, operation, giveUpMs });
      if (giveUpMs === null) this.awaited.push(`${client}-${orders.length}`);
    }
    return `${client}-${orders.length}`;
  }

  /** Fills a leader's log, even if it cannot commit: a client sends requests without waiting for their results. */
  flood(to: string, operations: readonly unknown[]): void {
    this.request("c9", to, operations, 1);
    this.wait(operations.length + 120); // enough for a leader that sends entries only with heartbeats
  }

  /** Ends the faults. A client then performs operations that show what has survived, and the run goes on for `forMs`. */
  recover(operations: readonly unknown[], forMs: number): void {
    this.calmAtMs = this.nowMs;
    this.request("c1", "A", operations);
    this.wait(forMs);
  }

  /** Adds faults that last until the returned function is called. */
  protected begin(faults: Lasting["faults"]): () => void {
    const fault = { sinceMs: this.nowMs, forMs: foreverMs, faults };
    this.lasting.push(fault);
    return () => void (fault.forMs = Math.round((this.nowMs - fault.sinceMs) * 1000) / 1000);
  }
}
