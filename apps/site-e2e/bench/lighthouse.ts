/**
 * Measures lessons of a built site on Lighthouse's default phone. Only accessibility can fail, because the performance score
 * depends on the machine. Arguments: `[--site FOLDER] [--runs 3] [--slowdown 4] [SLUG...]`.
 */
import { findBrowser } from "@lightcone/config/browser";
import { serve } from "@lightcone/site-builder";
import { execFile } from "node:child_process";
import { parseArgs, promisify } from "node:util";

type Report = {
  categories: Record<"performance" | "accessibility", { score: number }>;
  audits: Record<string, { displayValue: string }>;
  environment: { benchmarkIndex: number };
  runWarnings: string[];
};

const { values, positionals } = parseArgs({
  options: {
    site: { type: "string", default: "../site/out" },
    runs: { type: "string", default: "3" },
    slowdown: { type: "string", default: "4" },
  },
  allowPositionals: true,
});
for (const name of ["runs", "slowdown"] as const)
  if (!Number.isFinite(Number(values[name])) || Number(values[name]) < 1) {
    console.error(`--${name} needs a number of at least 1, not "${values[name]}".`);
    process.exit(2);
  }
const slugs = positionals.length > 0 ? positionals : ["method", "end-to-end", "matrix", "raft", "paxos"];
const metrics = ["largest-contentful-paint", "total-blocking-time", "cumulative-layout-shift"];

async function measure(url: string): Promise<Report> {
  const browser = findBrowser();
  if (!browser) throw new Error("No Chromium was found: install one, or set CHROMIUM_PATH to its path.");
  const flags = [
    "--output=json",
    "--only-categories=performance,accessibility",
    `--throttling.cpuSlowdownMultiplier=${values.slowdown}`,
    "--disable-full-page-screenshot",
    "--no-enable-error-reporting",
    `--chrome-flags=--headless ${browser.args.join(" ")}`,
  ];
  const env = { ...process.env, CHROME_PATH: browser.path };
  const { stdout } = await promisify(execFile)("lighthouse", [url, ...flags], { env, maxBuffer: Infinity });
  return JSON.parse(stdout) as Report;
}

const site = await serve({ dir: values.site, port: 0 });
try {
  for (const slug of slugs) {
    const reports: Report[] = [];
    do reports.push(await measure(`${site.url}lessons/${slug}/`));
    while (reports.length < Number(values.runs));
    reports.sort((a, b) => a.categories.performance.score - b.categories.performance.score);
    const { categories, audits, environment } = reports[Math.floor((reports.length - 1) / 2)]!;
    const performance = Math.round(categories.performance.score * 100);
    const accessibility = Math.round(categories.accessibility.score * 100);
    const details = metrics.map((name) => `${name} ${audits[name]?.displayValue}`).join(", ");
    console.log(`${slug}: performance ${performance}, accessibility ${accessibility} (${details})`);
    console.log(`  benchmark index ${Math.round(environment.benchmarkIndex)}, slowdown ${values.slowdown}`);
    for (const warning of new Set(reports.flatMap(({ runWarnings }) => runWarnings)))
      console.log(`  warning: ${warning}`);
    if (accessibility < 100) process.exitCode = 1;
  }
} finally {
  await site.close();
}
