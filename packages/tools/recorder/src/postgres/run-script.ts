/** Plays a script on PostgreSQL. If a statement waits for a lock, the other transactions go on. */
import { setTimeout as sleep } from "node:timers/promises";
import type pg from "pg";
import type { HistoryEvent } from "@lightcone/simulation";
import { type Ending, type HistoryLog, openLog } from "../history-log.ts";
import type { Line, Script } from "./scripts.ts";
import type { Server } from "./server.ts";
import {
  begin,
  emptyTables,
  endingOfError,
  type Level,
  performStep,
  sqlOf,
  type Step,
} from "./statements.ts";

/** The history of a script, and each statement with its answer. */
export type Played = { readonly history: readonly HistoryEvent[]; readonly transcript: readonly string[] };

type ScriptRun = Script & { readonly level: Level; readonly log: HistoryLog; readonly transcript: string[] };

/** Plays the script between a transaction that writes x and y and one that reads them. */
export function runScript(server: Server, script: Script, level: Level): Promise<Played> {
  const write = script.table === "lists" ? "append" : "w";
  const alone = (name: string, ...steps: Step[]) =>
    [...steps, "COMMIT" as const].map((step): Line => [name, step]);
  const parts = [
    alone("setup", [write, "x", 10], [write, "y", 20]),
    script.lines,
    alone("final", ["r", "x", null], ["r", "y", null]),
  ];
  const lines = parts.flat();
  const names = [...new Set(lines.map(([name]) => name))];

  return server.withConnections(names.length + 1, async ([observer, ...connections]) => {
    await observer!.query(emptyTables);
    const scriptRun: ScriptRun = { table: script.table, lines, level, log: openLog(), transcript: [] };
    const actors = await Promise.all(names.map((name, i) => actorOf(name, connections[i]!, scriptRun)));
    for (const [name, action] of lines) {
      actors[names.indexOf(name)]!.send(action);
      for (const actor of actors) await actor.settle(observer!);
    }
    return { history: scriptRun.log.events, transcript: scriptRun.transcript };
  });
}

/** One transaction of a script. It performs its actions in order, and skips them after an error. */
async function actorOf(
  name: string,
  connection: pg.Client,
  { table, lines, level, log, transcript }: ScriptRun,
) {
  const { rows } = await connection.query<{ pid: number }>("SELECT pg_backend_pid() AS pid");
  const steps = lines.flatMap(([who, action]) =>
    who === name && typeof action !== "string" ? [action] : [],
  );
  const done: Step[] = [];
  let complete: ((ending: Ending) => void) | null = null;
  let queue = Promise.resolve();
  let unanswered = 0;
  let hasFailed = false;
  let unreported: string | null = null; // the running statement, until the transcript says that it waits
  const say = (sql: string, answer: string) => transcript.push(`${name}: ${sql} -- ${answer}`);

  async function act(action: Line[1]): Promise<void> {
    if (hasFailed) return;
    if (!complete) {
      complete = log.invoke(name, { f: "txn", value: steps });
      await connection.query(begin(level));
      say(begin(level), "ok");
    }
    const sql = (unreported = typeof action === "string" ? action : sqlOf(table, action));
    try {
      if (typeof action === "string") {
        await connection.query(action);
        complete(
          action === "COMMIT" ? { kind: "ok", result: done } : { kind: "fail", result: "rolled back" },
        );
      } else done.push(await performStep(connection, table, action));
      say(sql, action[0] === "r" ? JSON.stringify(done.at(-1)![2]) : "ok");
    } catch (error) {
      hasFailed = true;
      const ending = endingOfError(error, action === "COMMIT");
      await connection.query("ROLLBACK");
      complete(ending);
      say(sql, `error ${String(ending.result)}`);
    }
  }

  return {
    send(action: Line[1]): void {
      unanswered++;
      queue = queue.then(() => act(action)).finally(() => unanswered--);
      queue.catch(() => {}); // `settle` reports the error
    },
    /** Waits until all actions are answered, or one of them waits for a lock. */
    async settle(observer: pg.Client): Promise<void> {
      while (unanswered > 0) {
        const blocked = await observer.query("SELECT unnest(pg_blocking_pids($1))", [rows[0]!.pid]);
        if (blocked.rows.length > 0) {
          if (unreported !== null) say(unreported, "waits for a lock");
          unreported = null;
          return;
        }
        await sleep(1);
      }
      await queue;
    },
  };
}
