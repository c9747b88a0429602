import { type ChildProcess, type ChildProcessWithoutNullStreams, spawn } from "node:child_process";

const hasGroups = process.platform !== "win32";

/** A program together with the processes that it starts, as `go run` and shell scripts do. */
export class ProcessGroup {
  readonly child: ChildProcessWithoutNullStreams;
  /** Resolves when the program has ended and its output has been read. */
  readonly closed: Promise<unknown>;
  private readonly watchdog: ChildProcess | null;
  private isKilled = false;

  constructor(program: string, args: readonly string[], options: { cwd: string; env: NodeJS.ProcessEnv }) {
    this.child = spawn(program, args, { ...options, detached: hasGroups });
    this.closed = new Promise((resolve) => this.child.once("close", resolve));
    this.child.stdin.on("error", () => {}); // the exit of the program explains a broken pipe better
    this.child.once("exit", () => void this.kill());
    this.watchdog = hasGroups && this.child.pid !== undefined ? startWatchdog(this.child.pid) : null;
  }

  signal(name: NodeJS.Signals): void {
    const { pid } = this.child;
    if (pid === undefined || this.isKilled) return;
    try {
      process.kill(hasGroups ? -pid : pid, name);
    } catch {
      // The group has no process left.
    }
  }

  /** Ends all processes of the group, including paused ones. */
  async kill(): Promise<void> {
    this.signal("SIGKILL");
    this.isKilled = true;
    this.watchdog?.kill("SIGKILL");
    // A daemon that has left the group may hold the pipes open forever.
    const timer = setTimeout(() => this.child.stdio.forEach((pipe) => pipe?.destroy()), 2000);
    await this.closed;
    clearTimeout(timer);
  }
}

/** A shell that kills the group when its input closes, which happens even if this process gets SIGKILL. */
const startWatchdog = (group: number): ChildProcess =>
  spawn("/bin/sh", ["-c", `read _; kill -s KILL -- -${group}`], {
    detached: true,
    stdio: ["pipe", "ignore", "ignore"],
  }).on("error", () => {});
