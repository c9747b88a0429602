/**
 * A private network. The recorder runs in a network namespace of its own, which routes between one more namespace for
 * each server. The namespaces have no names and no link to the machine's network, and they end with their processes.
 */
import { spawn, spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { networkInterfaces } from "node:os";
import { Problem } from "./problem.ts";
import { findProgram, systemProgram } from "./programs.ts";
import { type Sandbox, type Started, whenReady } from "./sandbox.ts";

const marker = "LIGHTCONE_RECORDER_NETWORK";

/** Whether `rerunInOwnNetwork` started this process. A new namespace has no address, not even for loopback. */
export const isInOwnNetwork = (): boolean =>
  process.env[marker] === String(process.ppid) && Object.keys(networkInterfaces()).length === 0;

/** Runs the same command again in a new network namespace, and returns its exit status. */
export async function rerunInOwnNetwork(): Promise<number> {
  if (process.env[marker] !== undefined)
    throw new Problem(`The recorder is not in an empty network namespace. Do not set ${marker}.`);
  const unshare = systemProgram("unshare");
  const options = process.getuid?.() === 0 ? ["--net"] : ["--net", "--user", "--map-root-user"];
  const trial = spawnSync(unshare, [...options, "true"], { encoding: "utf8" });
  if (trial.status !== 0)
    throw new Problem(
      `The recorder cannot create a network namespace (${trial.stderr.trim()}). Run it as root, or allow user namespaces.`,
    );
  const self = [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
  const child = spawn(unshare, [...options, systemProgram("setpriv"), "--pdeathsig", "TERM", ...self], {
    stdio: "inherit",
    env: { ...process.env, [marker]: String(process.pid) },
  });
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(signal, () => child.kill(signal));
  return new Promise((resolve) => child.on("close", (status) => resolve(status ?? 130)));
}

/** The address of the host with this index. */
export const addressOf = (host: number): string => `10.77.${host}.2`;

/** Hosts, and the router between them. */
export type Network = {
  /** Starts a server in a new namespace with the address of `host`. */
  startHost(host: number, name: string, command: readonly string[]): Promise<Started>;
  /** Silently drops all packets between each of these pairs of hosts. Returns a function that heals the cut. */
  cut(pairs: readonly (readonly [number, number])[]): Promise<() => Promise<unknown>>;
};

/** Makes this process a router. Refuses to do so outside the recorder's own namespace. */
export function openNetwork(sandbox: Sandbox): Network {
  if (!isInOwnNetwork()) throw new Problem("The recorder changes only a network namespace that it created.");
  const ip = [findProgram("ip", "Install the package iproute2."), "-batch", "-"];
  const unshare = systemProgram("unshare");
  const nsenter = systemProgram("nsenter");
  writeFileSync("/proc/sys/net/ipv4/ip_forward", "1"); // each namespace has its own value

  return {
    async startHost(host, name, command) {
      // The shell reports that the namespace exists, waits for its address, and then becomes the server.
      const waiting = ["/bin/sh", "-c", 'echo waiting; read -r line; exec "$@"', "sh"];
      const server = sandbox.start(name, [unshare, "--net", ...waiting, ...command]);
      await whenReady([server], async () => (server.output() === "waiting" ? true : null));
      const pid = server.child.pid!;
      const router = `10.77.${host}.1`;
      const outside = [
        `link add name host${host} type veth peer name eth0 netns ${pid}`,
        `address add ${router}/24 dev host${host}`,
        `link set dev host${host} up`,
      ];
      const inside = [
        `address add ${addressOf(host)}/24 dev eth0`,
        "link set dev lo up",
        "link set dev eth0 up",
        `route add default via ${router}`,
      ];
      await sandbox.run(ip, outside.join("\n"));
      await sandbox.run([nsenter, `--target=${pid}`, "--net", ...ip], inside.join("\n"));
      server.child.stdin.end("\n");
      return server;
    },

    async cut(pairs) {
      const rules = (verb: string) =>
        pairs
          .flatMap(([a, b]) => [[a, b] as const, [b, a] as const])
          .map(([from, to]) => `rule ${verb} from ${addressOf(from)} to ${addressOf(to)} blackhole`)
          .join("\n");
      await sandbox.run(ip, rules("add"));
      return () => sandbox.run(ip, rules("delete"));
    },
  };
}
