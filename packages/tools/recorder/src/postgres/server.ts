/** Starts a PostgreSQL server that listens only on a Unix socket in its temporary folder. */
import { existsSync, readdirSync, realpathSync } from "node:fs";
import { dirname, join } from "node:path";
import pg from "pg";
import { findProgram, searchPath } from "../system/programs.ts";
import { inSandbox, requireRunning, type User, whenReady } from "../system/sandbox.ts";

/** A running server. */
export type Server = {
  readonly version: string;
  /** Opens connections, and closes them after `work`. */
  withConnections<Result>(
    count: number,
    work: (connections: pg.Client[]) => Promise<Result>,
  ): Promise<Result>;
};

/** The settings that differ from the defaults. Random transactions deadlock often, and the default wait is a second. */
export const settings = ["listen_addresses=", "deadlock_timeout=50ms", "statement_timeout=20s"];

/** PostgreSQL refuses to run as root, so root runs it as the user "nobody". */
const nobody: User = { uid: 65_534, gid: 65_534 };

/** The folder with `postgres` and `initdb`. Debian keeps them off PATH, in a folder for each version. */
export function findPostgres(given: string | undefined): string {
  const debian = "/usr/lib/postgresql";
  const versions = existsSync(debian) ? readdirSync(debian).sort((a, b) => Number(b) - Number(a)) : [];
  const folders = given ? [given] : [...searchPath(), ...versions.map((each) => join(debian, each, "bin"))];
  const advice = "Install postgresql from Debian or conda-forge, or name its folder with --bin.";
  const folder = dirname(realpathSync(findProgram("postgres", advice, folders)));
  findProgram("initdb", advice, [folder]);
  return folder;
}

/** Runs `work` with a new server, from the programs in the folder `bin`. */
export const withPostgres = <Result>(
  bin: string,
  work: (server: Server) => Promise<Result>,
): Promise<Result> =>
  inSandbox(process.getuid?.() === 0 ? nobody : null, async ({ folder, run, start }) => {
    const postgres = join(bin, "postgres");
    const data = join(folder, "data");
    const version = await run([postgres, "--version"]);
    await run([join(bin, "initdb"), "--no-sync", "--auth=trust", "--username=recorder", data]);
    const flags = settings.flatMap((setting) => ["-c", setting]);
    const server = start("postgres", [postgres, "-D", data, "-k", folder, ...flags], "SIGQUIT");

    async function connect(): Promise<pg.Client> {
      // Every field is set, because the driver would take a missing one from the variables PGHOST, PGOPTIONS and so on.
      const address = { host: folder, port: 5432, ssl: false, user: "recorder", database: "postgres" };
      const connection = new pg.Client({ ...address, options: "-c search_path=public" });
      connection.on("error", () => {}); // the next query on a broken connection fails, and reports it
      await connection.connect();
      return connection;
    }

    await (await whenReady([server], () => connect().catch(() => null))).end();
    return work({
      version,
      async withConnections(count, use) {
        const connections = await Promise.all(Array.from({ length: count }, connect));
        const result = await use(connections).finally(() =>
          Promise.all(connections.map((each) => each.end())),
        );
        requireRunning([server]);
        return result;
      },
    });
  });
