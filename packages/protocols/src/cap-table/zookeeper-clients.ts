/** The counterpart of `scripted` for ZooKeeper: each client has a session with one server, and asks once. */
import type { ScriptLine, Workload } from "@lightcone/simulation";
import { type Operation, type Program, sessions } from "../zookeeper/index.ts";

const startMs = 500;

/** A client starts to wait once it has its session, so it asks later than its line says, by the time that this took. */
export function zookeeperClients(lines: readonly ScriptLine[]): Workload {
  const lineOf = (client: string) => lines.find((line) => line.client === client)!;
  const program: Program<null> = {
    initial: null,
    on(memory, heard, self) {
      const { atMs, operation } = lineOf(self);
      if (heard.type === "connected") return [memory, { wait: { afterMs: atMs - startMs } }];
      return heard.type === "awake" ? [memory, { ask: operation as Operation }] : [memory];
    },
  };
  return sessions({
    clients: lines.map(({ client }) => client),
    program: program as unknown as Program<never>,
    knows: Object.fromEntries(lines.map(({ client, at }) => [client, [at]])),
    startMs,
  });
}
