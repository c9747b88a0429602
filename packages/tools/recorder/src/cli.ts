/** The recorder's command. The exit status is 0 after success, 2 after a problem, and 130 after Ctrl-C. */
import { type Command, help, readCommand } from "./arguments.ts";
import { recordEtcd, wasDisturbed } from "./etcd/record.ts";
import { isRandom, recordPostgres } from "./postgres/record.ts";
import { findPostgres, withPostgres } from "./postgres/server.ts";
import { committed, prepareFolder, type Recording, writeRecording } from "./recording.ts";
import { isInOwnNetwork, rerunInOwnNetwork } from "./system/network.ts";
import { Problem } from "./system/problem.ts";
import { findProgram } from "./system/programs.ts";
import { Interrupted } from "./system/sandbox.ts";

type Named<Name> = Extract<Command, { name: Name }>;

function save(folder: string, recording: Recording<object>, options: string): void {
  writeRecording(folder, recording, options);
  const count = (kind: string) => recording.history.filter((event) => event.kind === kind).length;
  console.log(`${recording.name}: ${count("ok")} ok, ${count("fail")} failed, ${count("info")} unknown`);
}

async function etcd({ out, bin, experiments }: Named<"etcd">): Promise<number> {
  const advice =
    "Install etcd 3.4 or later from Debian (etcd-server) or conda-forge, or name its folder with --bin.";
  const program = findProgram("etcd", advice, bin === undefined ? undefined : [bin]);
  prepareFolder(out);
  if (!isInOwnNetwork()) return rerunInOwnNetwork();
  console.log(`Each recording takes about 20 seconds. Recordings to make: ${experiments.length}.`);
  for (const experiment of experiments) {
    const { fault, reads, preVote, seed } = experiment;
    const recording = await recordEtcd(program, experiment);
    save(
      out,
      recording,
      `etcd --fault ${fault} --reads ${reads} --pre-vote ${preVote ? "on" : "off"} --seed ${seed}`,
    );
    if (wasDisturbed(recording))
      console.log(
        "  A request timed out or the leader changed before the fault. The machine is too busy: record it again.",
      );
  }
  return 0;
}

async function postgres({ out, bin, workloads, levels, seed, count }: Named<"postgres">): Promise<number> {
  const programs = findPostgres(bin);
  prepareFolder(out);
  await withPostgres(programs, async (server) => {
    for (const workload of workloads)
      for (const level of levels) {
        const size = isRandom(workload) ? ` --transactions ${count} --seed ${seed}` : "";
        const recording = await recordPostgres(server, workload, { level, seed, count });
        save(out, recording, `postgres --workload ${workload} --level ${level}${size}`);
      }
  });
  return 0;
}

async function run(command: Command): Promise<number> {
  if (command.name === "etcd") return etcd(command);
  if (command.name === "postgres") return postgres(command);
  if (command.name === "help") process.stdout.write(help);
  else {
    const { compareFolder } = await import("./comparison/compare.ts");
    for (const table of compareFolder(command.folder ?? committed("etcd"), command.runs)) console.log(table);
  }
  return 0;
}

try {
  // npm runs a script in the package's folder, and passes the user's folder in INIT_CWD.
  process.exitCode = await run(readCommand(process.argv.slice(2), process.env["INIT_CWD"] ?? "."));
} catch (error) {
  if (error instanceof Interrupted)
    console.error("Interrupted. The servers are gone; finished recordings are kept.");
  else if (error instanceof Problem) console.error(error.message.replace(/[^\P{Cc}\n]/gu, "?"));
  else throw error;
  process.exit(error instanceof Interrupted ? 130 : 2); // clients may still be waiting for their timers
}
