/**
 * Lets the command go on if a program such as `head` closes its output, so that it still writes its files and returns its
 * exit status. Any other failure to write, such as a full disk, gives the status 2.
 */
export function ignoreClosedPipes() {
  process.stderr.on("error", () => {});
  process.stdout.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code === "EPIPE" || process.listeners("exit").includes(fail)) return;
    process.stderr.write(`The output cannot be written: ${error.message}\n`);
    process.once("exit", fail);
  });
}

const fail = () => void (process.exitCode ||= 2);
