// @ts-check
/** Publishes a course as docs/managing-a-course.md says, with local stand-ins for the hosts. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { dirname, join } from "node:path";
import { readCourse } from "./browser.mjs";
import { section } from "./manual.mjs";
import { withHost } from "./static-host.mjs";
import { quoted, terminalIn } from "./terminal.mjs";

/**
 * @typedef {object} Trial
 * @property {import("./terminal.mjs").Terminal} terminal In the folder of the course.
 * @property {"" | "/course"} base
 * @property {string} remote An empty folder for the files of the host.
 * @property {string | undefined} nginx The path of a real nginx.
 */

export const cloudflare = {
  missing: "/404.html",
  hidden: /^\/_headers$|\/node_modules\//,
  headers: { rules: 100, line: 2000 },
  dropsHtml: true,
};
const netlify = {
  missing: "/404.html",
  hidden: /^\/_headers$|\/\./,
  headers: { rules: Infinity, line: Infinity },
  keyOf: (/** @type {string} */ path) => path.toLowerCase(),
};

/** @type {Record<string, (trial: Trial) => Promise<void>>} */
export const hosts = {
  async "GitHub Pages from the workflow"({ terminal, base }) {
    const workflow = readFileSync(terminal.path(".github/workflows/site.yml"), "utf8");
    const runner = terminalIn(terminal.path(), { BASE: base, ORIGIN: "https://example.org" });
    for (const command of new Set(workflow.match(/(?<=- run: ).*/g))) await runner.run(command);
    const folder = terminal.path(/ path: (.*)/.exec(workflow)?.[1]);
    assert(
      readFileSync(join(folder, "sitemap.xml"), "utf8").includes(`>https://example.org${base}/lessons/`),
    );
    await tryHost({ folder, under: base, missing: `${base}/404.html`, hidden: /\/\./ }, base);
  },

  async "GitHub Pages from a branch"({ terminal, base, remote }) {
    const repository = quoted(join(remote, "course.git"));
    const folder = join(remote, "pages");
    await terminal.run(`git init --bare ${repository}`);
    for (const command of section("GitHub Pages from a branch").commands())
      await terminal.run(
        command
          .replace("https://github.com/NAME/REPOSITORY", repository)
          .replace("--base /REPOSITORY", base && `--base ${base}`),
      );
    await terminal.run(`git clone --branch gh-pages ${repository} ${quoted(folder)}`);
    const hidden = existsSync(join(folder, ".nojekyll")) ? /^\/\.git\// : /\/[._]/;
    await tryHost({ folder, under: base, missing: `${base}/404.html`, hidden }, base);
  },

  async "Netlify and Cloudflare Pages"({ terminal, base }) {
    const { commands, codeAfter } = section("Netlify and Cloudflare Pages");
    for (const command of base ? commands() : [codeAfter("Build command:")]) await terminal.run(command);
    const folder = terminal.path(codeAfter(base ? "publish is then" : "Folder to publish:"));
    for (const host of [netlify, cloudflare]) await tryHost({ ...host, folder }, base);
    rmSync(folder, { recursive: true });
  },

  async S3({ terminal, base, remote }) {
    const { commands, codeAfter } = section("S3");
    for (const command of commands(base ? 1 : 0)) {
      const [, from, to = ""] =
        /^aws s3 sync (\S+) s3:\/\/BUCKET(\S*) --delete --cache-control no-cache$/.exec(command) ?? [];
      assert(
        from !== undefined || command.startsWith("npx "),
        `The stand-in for S3 does not know \`${command}\`.`,
      );
      if (from === undefined) await terminal.run(command);
      else cpSync(terminal.path(from), join(remote, to), { recursive: true });
    }
    await tryHost(
      { folder: remote, missing: `/${codeAfter(base ? "sub-path, use" : "index document and")}` },
      base,
    );
  },

  async nginx(trial) {
    const { terminal, base, nginx } = trial;
    const { block, codeAfter } = section("nginx");
    await terminal.run(`${codeAfter("Build command:")} ${base && codeAfter("built with")}`);
    const text = block(base ? 1 : 0);
    if (nginx !== undefined) return tryNginx(nginx, text, trial);
    const under = /location (\S+)\/ \{/.exec(text)?.[1] ?? "";
    const missing = /error_page 404 (\S+);/.exec(text)?.[1] ?? "";
    return tryHost(
      { folder: terminal.path("out"), under, missing, sendsGzip: text.includes("gzip_static on;") },
      base,
    );
  },
};

/** @param {import("./static-host.mjs").Host} host @param {string} base */
const tryHost = (host, base) => withHost(host, (origin) => trySite(origin, base, host.headers !== undefined));

/** @param {string} origin @param {string} base @param {boolean} hasHeaders */
async function trySite(origin, base, hasHeaders) {
  await readCourse(origin + base);
  const lesson = await fetch(`${origin}${base}/lessons/first-lesson`);
  if (hasHeaders) assert.match(lesson.headers.get("Content-Security-Policy") ?? "", /frame-ancestors 'none'/);
  const missing = await fetch(`${origin}${base}/no/such/page/`);
  assert.deepEqual([lesson.status, missing.status], [200, 404]);
  const pages = [await lesson.text(), await missing.text()];
  assert.match(pages[1] ?? "", /Page not found/);
  const robots = await (await fetch(`${origin}${base}/robots.txt`)).text();
  assert.doesNotMatch([...pages, robots].join(), /http:\/\/localhost/);
  const search = await (await fetch(`${origin}${base}/search.json`)).text();
  for (const path of new Set(
    [...pages, search].join().match(/(?<=(?<!"preconnect") href="| src="|"url":")\/[^"#]*/g),
  )) {
    const { status } = await fetch(origin + path, { method: "HEAD" });
    assert(
      status === 200 && path.startsWith(`${base}/`),
      `The site links to ${path}, which has status ${status}.`,
    );
  }
}

/** @param {string} program @param {string} text The settings in the manual. @param {Trial} trial */
async function tryNginx(program, text, { terminal, base, remote }) {
  const probe = createServer().listen(0, "127.0.0.1");
  await once(probe, "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (probe.address());
  await once(probe.close(), "close");
  const server = (base ? `server { listen 80; ${text} }` : text)
    .replace(/ssl_certificate.*/g, "") // the proof has no certificate
    .replace(/listen \d+( ssl)?/, `listen 127.0.0.1:${port}`)
    .replace(/\/var\/www\/my-course(\/?)/, `"${terminal.path("out")}$1"`);
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(
    (name) => `${name}_temp_path ${name};`,
  );
  const types = join(dirname(program), "../../etc/nginx/mime.types");
  writeFileSync(
    join(remote, "nginx.conf"),
    `daemon off; master_process off; pid nginx.pid; error_log stderr notice; events {}
http { include "${types}"; access_log off; ${temporary.join(" ")} ${server} }`,
  );
  const command = `${quoted(program)} -e stderr -p ${quoted(remote)} -c nginx.conf 2>&1`;
  await terminal.serve(command, () => trySite(`http://127.0.0.1:${port}`, base, false), /nginx\/\d/);
}
