/** Runs `lightcone build` with the settings in the environment. The arguments are `[OUT] [OPTIONS]`, with OUT from `apps/site`. */
import { resolve } from "node:path";
import { site } from "@lightcone/site-builder/folders";
import { startLightcone, statusOf, workingFolder } from "./workspace.ts";

const options = process.argv.slice(2);
const out = options[0]?.startsWith("-") === false ? options.shift()! : "out";
const base = process.env["LIGHTCONE_BASE_PATH"] ?? "";
const defaults = Object.entries({ "--out": resolve(site, out), "--base": base })
  .filter(([name]) => !options.some((option) => option.split("=")[0] === name))
  .map(([name, value]) => `${name}=${value}`);
process.exitCode = await statusOf(
  startLightcone(["build", ...defaults, ...options], { cwd: workingFolder() }),
);
