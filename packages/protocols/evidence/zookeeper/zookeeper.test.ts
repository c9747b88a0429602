import { checkLinearizability } from "@lightcone/checkers";
import { covered } from "@lightcone/config/covered";
import type { HistoryEvent } from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { asOne, type Operation } from "../../src/zookeeper/index.ts";
import { readme } from "../fixtures/readme.ts";
import { messageFlow } from "../message-flow.ts";
import { runOf, whatBroke } from "../trials/judge.ts";
import { trial } from "../trials/trial.ts";
import { neverGoesBack } from "./client-history.ts";
import { mutants, notBehind } from "./mutants.ts";
import { clientOrder } from "./properties.ts";
import {
  behind,
  deposed,
  expiredHolder,
  goneWithTheLock,
  justBegun,
  lateCreation,
  lateServer,
  lostAnswer,
  threeRequests,
  writeAndSync,
} from "./runs.ts";
import { specification } from "./specification.ts";
import { trialsWith } from "./trials.ts";

/** The answers in a readable form. */
const told = (history: readonly HistoryEvent[]): readonly string[] =>
  history
    .filter(({ kind }) => kind !== "invoke")
    .map(({ at, client, operation, result }) => {
      const { f, path = "" } = operation as { readonly f: string; readonly path?: string };
      const { zxid: _, ...answer } = (result ?? {}) as Readonly<Record<string, unknown>>;
      return `${Math.round(at / 1_000)} ms  ${client}  ${f} ${path}  ${JSON.stringify(answer)}`;
    });

describe("Hunt et al. 2010, §2.3: a random trial catches the mistake", () => {
  const { [notBehind]: _, ...others } = mutants;
  it.each(Object.entries(others))("that %s", (_, { rules, below, killedBy }) => {
    const declaration = trialsWith(rules, below);
    const drawn = trial(declaration, 1);
    const run = runOf(declaration, drawn);
    expect(whatBroke(declaration, run, drawn.answersWithinMs)).toBe(`“${killedBy}” is violated`);
    covered({ seeds: 1 });
  });
});

describe("sessions", () => {
  const reads = (history: readonly HistoryEvent[]) =>
    history
      .filter(({ kind, operation }) => kind === "ok" && (operation as Operation).f === "get")
      .map(({ result }) => (result as unknown as { readonly data: string }).data);

  it("after a crash of its server, a client is refused by servers that are behind it", () => {
    const { history, violations } = behind();
    expect(violations).toEqual([]);
    expect({ reads: reads(history), [clientOrder]: neverGoesBack(history) }).toEqual({
      reads: ["new", "new"],
      [clientOrder]: true,
    });
    const broken = mutants[notBehind]!;
    const { history: backwards } = behind(broken.rules);
    expect({ reads: reads(backwards), [broken.killedBy]: neverGoesBack(backwards) }).toEqual({
      reads: ["old", "old"],
      [clientOrder]: false,
    });
  });

  it("a session continues at a server that did not know it yet", () => {
    const run = justBegun();
    expect(told(run.history).map((line) => line.replace(/^\d+ ms +/, ""))).toEqual([
      'c1  get /x  {"data":0,"version":0}',
    ]);
    expect(run.viewOf("c1").at(-1)!.state).toMatchObject({ session: "c1 1", connection: 3 });
  });

  it("a lock whose holder has disappeared is free once the session has ended", () => {
    const { history, violations } = goneWithTheLock();
    expect(violations).toEqual([]);
    expect(told(history)).toMatchInlineSnapshot(`
      [
        "330 ms  c1  create /lock/n-  {"path":"/lock/n-0000000000"}",
        "330 ms  c2  create /lock/n-  {"path":"/lock/n-0000000001"}",
        "350 ms  c1  children /lock  {"children":["/lock/n-0000000000","/lock/n-0000000001"]}",
        "350 ms  c2  children /lock  {"children":["/lock/n-0000000000","/lock/n-0000000001"]}",
        "370 ms  c1  get /counter  {"data":0,"version":0}",
        "370 ms  c2  exists /lock/n-0000000000  {"exists":true,"version":0}",
        "720 ms  c2  event /lock/n-0000000000  {}",
        "740 ms  c2  children /lock  {"children":["/lock/n-0000000001"]}",
        "760 ms  c2  get /counter  {"data":0,"version":0}",
        "970 ms  c2  set /counter  {"version":1}",
        "1030 ms  c2  delete /lock/n-0000000001  {}",
      ]
    `);
  });
});

describe("§2.4: a lock with clients that lose their connections", () => {
  /** The values written to the counter that the lock protects. */
  const counted = (history: readonly HistoryEvent[]) =>
    history
      .filter(({ kind, operation }) => kind === "ok" && (operation as Operation).f === "set")
      .map(({ operation }) => (operation as { readonly data: number }).data);

  it("a client that got no answer finds its znode and does not wait for itself (ZOOKEEPER-1262)", () => {
    for (const crashMs of [285, 300, 320]) expect(counted(lostAnswer(crashMs).history)).toEqual([1, 2]);
  });

  it("after a client has found no znode of its own, requests from its older connection are not executed", () => {
    expect(counted(lateCreation().history)).toEqual([1, 2]);
  });

  it("a write requested in a session that has ended is not executed in the next one", () => {
    expect(counted(expiredHolder().history)).toEqual([1, 2]);
  });
});

describe("§4.4: reads are fast but may be stale", () => {
  const kinds = (histories: readonly (readonly HistoryEvent[])[]) => [
    ...new Set(
      histories.map((history) => checkLinearizability(specification({ "/x": 0 }), asOne(history)).kind),
    ),
  ];
  const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

  it("a client may get stale reads without a sync, but not with one", () => {
    expect(kinds(seeds(5).map((seed) => lateServer(false, seed).history))).toContain("illegal");
    expect(kinds(seeds(5).map((seed) => lateServer(true, seed).history))).toEqual(["ok"]);
    covered({ seeds: 10 });
  });

  it("a sync without a transaction finishes, even if its client has just requested a write", () => {
    for (const at of ["A", "C"]) {
      const { history } = writeAndSync(at);
      expect(told(history).map((line) => line.replace(/^\d+ ms +/, ""))).toEqual([
        'c1  set /x  {"version":1}',
        "c1  sync   {}",
        'c1  get /x  {"data":1,"version":1}',
      ]);
    }
  });

  it("a sync without a transaction fails to prevent stale reads at a deposed leader", () => {
    const times = [21, 31];
    expect(kinds(times.map((seed) => deposed({ syncCommits: false }, seed).history))).toContain("illegal");
    expect(kinds(times.map((seed) => deposed({}, seed).history))).toEqual(["ok"]);
    covered({ seeds: 4 });
  });
});

it("the README shows the messages of a write, a read and a sync", () => {
  const flow = messageFlow(threeRequests())
    .replace(/^.*: (Notification|Ping|Pong|Alive|Touch).*\n/gm, "")
    .replace(/^.*: CEpoch[^]*?Connected.*\n/m, "") // until the client has its session
    .replace(/,change:.*$/gm, "}");
  expect(readme(import.meta.url)).toContain(flow);
});
