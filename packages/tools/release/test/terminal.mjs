// @ts-check
/** Runs commands as a user types them. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { delimiter, dirname, join, resolve } from "node:path";

const isWindows = process.platform === "win32";

/** The variables that npm and Nx set for a task would lead commands back into this repository. */
const ofTask =
  /^(npm_(?!config_(registry|cache|userconfig)$)|NX_|LIGHTCONE_|GIT_|FORCE_COLOR$|NODE_PATH$|INIT_CWD$)/;

const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !ofTask.test(name))),
  PATH: process.env["PATH"]
    ?.split(delimiter)
    .filter((path) => !path.endsWith(join("node_modules", ".bin")))
    .join(delimiter),
  PORT: "0",
  npm_config_yes: "false", // npx must never download another package of this name
  npm_config_audit: "false",
  npm_config_update_notifier: "false",
  GIT_ALLOW_PROTOCOL: "file",
  GIT_CONFIG_GLOBAL: "/dev/null",
  GIT_AUTHOR_NAME: "Ada",
  GIT_AUTHOR_EMAIL: "ada@example.org",
  GIT_COMMITTER_NAME: "Ada",
  GIT_COMMITTER_EMAIL: "ada@example.org",
};

/** A text as one word of a command. @param {string} text */
export const quoted = (text) => `'${text.replaceAll("'", "'\\''")}'`;

/** The functions that end the running commands. @type {Set<() => void>} */
const running = new Set();
process.once("exit", () => running.forEach((stop) => stop()));

/** The commands that have succeeded. @type {string[]} */
export const succeeded = [];

/** @typedef {ReturnType<typeof terminalIn>} Terminal */

/**
 * @param {string} folder
 * @param {Readonly<Record<string, string>>} [variables]
 * @param {{ hasShell?: boolean }} [options] Without a shell, a command is only split at its spaces, and works on every system.
 */
export function terminalIn(folder, variables = {}, { hasShell = true } = {}) {
  /** @param {string} command @param {string} [input] */
  function start(command, input) {
    const [program = "", ...args] = hasShell ? ["sh", "-c", command] : wordsOf(command);
    const child = spawn(program, args, {
      cwd: folder,
      env: { ...env, ...variables },
      detached: !isWindows, // in a process group of its own
    });
    child.stdin.end(input);
    let output = "";
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding("utf8").on("data", (text) => (output += text));
    const stop = () => void (running.has(stop) && child.pid && interrupt(child.pid));
    running.add(stop);
    child.once("exit", () => running.delete(stop));
    const failure = () =>
      new Error(`In ${folder}, \`${command}\` has ended with status ${child.exitCode}:\n${output}`);
    return { child, stop, failure, closed: once(child, "close"), output: () => output };
  }

  return {
    /** The path of a file, from the current folder. */
    path: (file = ".") => resolve(folder, file),
    /** Runs a command that must succeed, and returns its output. @param {string} command @param {string} [input] */
    async run(command, input) {
      if (/^cd \S+$/.test(command)) {
        folder = resolve(folder, command.slice(3));
        return "";
      }
      const { closed, failure, output } = start(command, input);
      if ((await closed)[0] !== 0) throw failure();
      succeeded.push(command);
      return output();
    },
    /**
     * Starts a server, calls `use` as soon as its output matches `ready`, and ends it.
     * @param {string} command
     * @param {(url: string) => Promise<unknown>} use Gets the match.
     */
    async serve(command, use, ready = /http:\/\/localhost:\d+\S*(?=\s)/) {
      const { child, stop, closed, failure, output } = start(command);
      try {
        const url = await new Promise((found, failed) => {
          child.stdout.on("data", () => ready.test(output()) && found(ready.exec(output())?.[0]));
          closed.then(() => failed(failure()), failed);
        });
        await use(url);
        succeeded.push(command);
      } finally {
        stop();
        await closed;
      }
    },
  };
}

/** On Windows, npm and npx are batch files, which only a shell can start. So Node runs their scripts. @param {string} command */
function wordsOf(command) {
  const words = command.split(" ");
  if (!isWindows || !/^np[mx] /.test(command)) return words;
  const script = join(dirname(process.execPath), `node_modules/npm/bin/${words[0]}-cli.js`);
  return [process.execPath, script, ...words.slice(1)];
}

/** Ends a command together with its children, as Ctrl+C does. @param {number} pid */
function interrupt(pid) {
  if (isWindows) spawnSync("taskkill", ["/pid", String(pid), "/t", "/f"]);
  else process.kill(-pid, "SIGINT");
}
