/** `npm test` and, with `--full`, `npm run test:full`. Other arguments name the parts to run. */
import { root } from "../root.ts";
import { full, quick, type Part } from "./parts.ts";
import { runPart, type PartResult } from "./run-part.ts";
import { announcement, duration, estimate, summary, usage } from "./summary.ts";

const args = process.argv.slice(2);
const suite = args.includes("--full") ? full : quick;
const names = args.filter((arg) => arg !== "--full");
const unknown = names.find((name) => !suite.parts.some((part) => part.name === name));

if (unknown === "--help" || unknown === "-h") console.log(usage(suite));
else if (unknown !== undefined) {
  console.error(`There is no part "${unknown}". ${usage(suite)}`);
  process.exitCode = 2;
} else await run(suite.parts.filter(({ name }) => names.length === 0 || names.includes(name)));

async function run(parts: readonly Part[]): Promise<void> {
  if (suite.isDeep) process.env["LIGHTCONE_DEEP"] = "1";
  else delete process.env["LIGHTCONE_DEEP"];
  console.log(announcement(parts));
  const results: PartResult[] = [];
  for (const [place, part] of parts.entries()) {
    console.log(`\n[${place + 1}/${parts.length}] ${part.name}: ${part.covers} (${estimate(part.seconds)})`);
    const timer = showTime(part);
    results.push(await runPart(root, part, console.log).finally(() => clearInterval(timer)));
  }
  console.log(`\n${summary(suite, results)}`);
  if (results.some(({ failed }) => failed.length > 0)) process.exitCode = 1;
}

/** A long task prints nothing until it ends, so this shows that the part still runs. */
function showTime({ name }: Part): NodeJS.Timeout {
  const everySeconds = suite.isDeep ? 60 : 30;
  let seconds = 0;
  return setInterval(() => {
    seconds += everySeconds;
    console.log(`…  ${name} has run for ${duration(seconds)}`);
  }, everySeconds * 1000);
}
