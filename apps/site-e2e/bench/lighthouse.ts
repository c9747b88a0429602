/** Measures lessons of a built site on Lighthouse's default phone. Arguments: `[--site FOLDER] [--runs 3] [SLUG...]`. */
import { findBrowser } from "@lightcone/config/browser";
import { serve } from "@lightcone/site-builder";
import { execFile } from "node:child_process";
import { parseArgs, promisify } from "node:util";

type Report = {
  categories: Record<"performance" | "accessibility", { score: number }>;
  audits: Record<string, { displayValue: string }>;
};

const { values, positionals } = parseArgs({
  options: { site: { type: "string", default: "../site/out" }, runs: { type: "string", default: "3" } },
  allowPositionals: true,
});
const slugs = positionals.length > 0 ? positionals : ["method", "end-to-end", "matrix", "raft", "paxos"];
const metrics = ["largest-contentful-paint", "total-blocking-time", "cumulative-layout-shift"];

async function measure(url: string): Promise<Report> {
  const browser = findBrowser();
  if (!browser) throw new Error("No Chromium was found: install one, or set CHROMIUM_PATH to its path.");
  const flags = [
    "--output=json",
    "--only-categories=performance,accessibility",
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
    const { categories, audits } = reports[Math.floor((reports.length - 1) / 2)]!;
    const performance = Math.round(categories.performance.score * 100);
    const accessibility = Math.round(categories.accessibility.score * 100);
    const details = metrics.map((name) => `${name} ${audits[name]?.displayValue}`).join(", ");
    console.log(`${slug}: performance ${performance}, accessibility ${accessibility} (${details})`);
    if (performance < 90 || accessibility < 100) process.exitCode = 1;
  }
} finally {
  await site.close();
}
