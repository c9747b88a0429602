// @ts-check
/** Measures `dev` like an open page: it listens for changes and then asks for the lesson again. The time to paint is left out. */
import { spawn } from "node:child_process";
import { on, once } from "node:events";
import { writeFile } from "node:fs/promises";
import { get } from "node:http";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { lessonFile, lessonText } from "./generated-course.mjs";

const page = "/lessons/ring-1/";

/**
 * The seconds until the first page, and the medians of five changed words and of five changed cells.
 * @param {readonly string[]} command
 * @param {string} cwd
 */
export async function measureDev([program = "", ...args], cwd) {
  const begun = performance.now();
  const child = spawn(program, [...args, "dev", "--port", "0"], {
    cwd,
    stdio: ["ignore", "pipe", "inherit"],
  });
  const closed = once(child, "close");
  const signal = AbortSignal.timeout(600_000);
  try {
    const address = await addressOf(child);
    const { origin } = new URL(address);
    const signedIn = await fetch(address, { redirect: "manual", signal });
    const headers = { cookie: signedIn.headers.get("Set-Cookie")?.split(";")[0] ?? "" };
    /** @param {string} text */
    const shows = async (text) =>
      (await (await fetch(origin + page, { headers, signal })).text()).includes(text);
    if (!(await shows("Ring 1"))) throw new Error("`dev` does not show the first lesson.");
    const firstPage = (performance.now() - begun) / 1000;
    const [messages] = await once(get(`${origin}/lightcone/messages?page=${page}`, { headers }), "response");
    await once(messages, "data"); // from now on, messages without a listener are dropped

    /** @param {(word: string) => readonly [lesson: string, expected: string]} edit */
    const median = async (edit) => {
      const times = [];
      for (const word of ["amber", "beige", "coral", "denim", "ebony"]) {
        await pause(2000); // the author types
        const [lesson, expected] = edit(word);
        const changes = on(messages, "data", { signal });
        const saved = performance.now();
        await writeFile(join(cwd, lessonFile(1)), lesson);
        do await changes.next();
        while (!(await shows(expected)));
        times.push((performance.now() - saved) / 1000);
        await changes.return?.();
      }
      return times.sort((a, b) => a - b)[2] ?? NaN;
    };
    const savedLesson = await median((word) => [lessonText(1, word), `the ${word} version`]);
    const freshOutputs = await median((word) => [lessonText(1, "last", word), `${word.toUpperCase()} `]);
    messages.destroy();
    return { firstPage, savedLesson, freshOutputs };
  } finally {
    child.kill();
    await closed;
  }
}

/** The address that `dev` prints. @param {import("node:child_process").ChildProcess} child @returns {Promise<string>} */
const addressOf = (child) =>
  new Promise((resolve, reject) => {
    let printed = "";
    child.once("close", () => reject(new Error(`\`dev\` has ended:\n${printed}`)));
    child.stdout?.on("data", (text) => {
      const [address] = /http:\/\/localhost:\d+\S*(?=\s)/.exec((printed += text)) ?? [];
      if (address !== undefined) resolve(address);
    });
  });
