import { latestRelease } from "@lightcone/config/releases";
import { availableParallelism, cpus } from "node:os";
import { parseArgs } from "node:util";
import { checkOut } from "./checkout.ts";
import { extraParts, parts } from "./parts.ts";

const allParts = { ...parts, ...extraParts };
const usage = `npm run bench -- [PART...] [OPTIONS]

  PART              by default: ${Object.keys(parts).join(", ")}
                    only if named: ${Object.keys(extraParts).join(", ")}
  --only TEXT       measures only the cases with this text in their title
  --rounds N        the most measurements of each case (3)
  --against COMMIT  the commit to compare with, or "none" (${latestRelease.commit}, the latest release)
  --site PLACE      for waits, stalls, pages, labs and notebook: the folder of a built site, or the address of a local server; nothing is built`;

function refuse(message: string): never {
  console.error(`${message}\n\n${usage}`);
  process.exit(2);
}

function readArguments() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        only: { type: "string", default: "" },
        rounds: { type: "string", default: "3" },
        against: { type: "string" },
        site: { type: "string" },
        help: { type: "boolean", short: "h" },
      },
    });
  } catch (error) {
    return refuse((error as Error).message);
  }
}

/** A commit that the user has named must exist. The default may be missing, as in a shallow clone. */
function findEarlier(against: string | undefined) {
  const found = against === "none" ? null : checkOut(against ?? latestRelease.commit);
  if (typeof found !== "string") return found;
  if (against !== undefined) refuse(found);
  console.log(`${found} This run measures only the working tree.`);
  return null;
}

const { values, positionals } = readArguments();
if (values.help) {
  console.log(usage);
  process.exit(0);
}
const names = positionals.length > 0 ? positionals : Object.keys(parts);
for (const name of names) if (!Object.hasOwn(allParts, name)) refuse(`There is no part "${name}".`);
const rounds = Number(values.rounds);
if (!Number.isInteger(rounds) || rounds < 1)
  refuse(`--rounds needs a positive whole number, not "${values.rounds}".`);
const earlier = findEarlier(values.against);

let hasMatched = values.only === "";
function isSelected(title: string): boolean {
  const matches = title.toLowerCase().includes(values.only.toLowerCase());
  hasMatched ||= matches;
  return matches;
}

console.log(
  `Node ${process.versions.node}; ${availableParallelism()} × ${cpus()[0]?.model ?? process.arch}; rounds: ${rounds}\n`,
);
const failed: string[] = [];
for (const name of names) {
  console.log(`## ${name}\n`);
  try {
    await allParts[name]!({ rounds, isSelected, earlier, site: values.site });
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : error}\n`);
    failed.push(name);
  }
}
if (failed.length > 0) {
  console.error(`These parts failed: ${failed.join(", ")}.`);
  process.exitCode = 1;
} else if (!hasMatched) refuse(`No case has "${values.only}" in its title.`);
else console.log(`The benchmark took ${process.uptime().toFixed(0)} s.`);
