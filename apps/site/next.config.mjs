// @ts-check
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { bundleMermaid } from "./mermaid/bundle.mjs";
import { bundleMonaco } from "./monaco/bundle.mjs";

const { repository = "" } = JSON.parse(readFileSync(new URL("../../package.json", import.meta.url), "utf8"));
if (!/^(?:https:\/\/\S+)?$/.test(repository))
  throw new Error('In package.json, "repository" must be empty or a web address that begins with https://.');

const [monacoAliases] = await Promise.all([bundleMonaco(), bundleMermaid()]);

/** @type {import("next").NextConfig} */
export default {
  // The compiled site is a separate server. The site builder starts it for the folder of a course.
  output: "standalone",
  outputFileTracingRoot: fileURLToPath(new URL("../..", import.meta.url)),
  outputFileTracingExcludes: {
    // The server does not use these: TypeScript and Monaco run in a browser, or while the site is compiled.
    "*": ["sharp", "@img/**", "typescript", "monaco-editor"].map((name) => `../../node_modules/${name}/**`),
  },
  outputFileTracingIncludes: {
    // `plain-react.ts` of the lessons reads these files to try the components of a course.
    "/*": [
      "../../node_modules/react/cjs/react{,-jsx-runtime}.production.js",
      "../../node_modules/react-dom/cjs/react-dom{,-server-legacy.node}.production.js",
    ],
  },
  env: { LIGHTCONE_REPOSITORY: repository.replace(/(?:\.git|\/)$/, "") },
  trailingSlash: true,
  // Only `npm run dev:site` sets this variable. A compiled site gets its base path when its pages are rendered.
  basePath: process.env.LIGHTCONE_BASE_PATH ?? "",
  compress: false,
  // No preloads in headers: exported files have none, so the page itself must have them. In development, React warns about 0.
  reactMaxHeadersLength: process.env.NODE_ENV === "development" ? 1 : 0,
  transpilePackages: [
    "@lightcone/base",
    "@lightcone/components",
    "@lightcone/contract",
    "@lightcone/diagrams",
    "@lightcone/mdx",
    "@lightcone/cells",
    "@lightcone/games",
    "@lightcone/opponent",
    "@lightcone/sandbox",
    "@lightcone/session",
    "@lightcone/simulation",
  ],
  serverExternalPackages: [
    // They compile lessons on the server. If they are bundled, they cannot find their own files.
    "mdx-bundler",
    "esbuild",
    "shiki",
    "rehype-pretty-code",
    // Next would bundle its 0.6 MB twice, for pages and for routes.
    "@retorquere/bibtex-parser",
  ],
  turbopack: {
    resolveAlias: monacoAliases,
    rules: {
      // Only a browser loads the editor. The server gets these modules as text, so it has no part of Monaco.
      "monaco-editor.ts": { condition: { not: "browser" }, type: "text" },
      "type-errors.ts": { condition: { not: "browser" }, type: "text" },
    },
  },
  typescript: { ignoreBuildErrors: true }, // the `typecheck` target checks them
  experimental: {
    agentUpgrade: false, // like `agentRules` below
    isrFlushToDisk: false, // the server must not change the compiled site
    preloadEntriesOnStart: false, // a check after an edit needs only a few routes
    turbopackFileSystemCacheForBuild: false, // this cache slows down the first build, and Nx skips an unchanged one
    // The compiled site does not use the 22 MB of source maps of its server.
    ...(process.env.NODE_ENV === "production" && {
      turbopackSourceMaps: false,
      turbopackInputSourceMaps: false,
      // Minifying the server would take a fifth of the build. The package minifies its copy with esbuild.
      turbopackMinify: { server: false, client: true },
    }),
  },
  agentRules: false, // otherwise, `next dev` would write files into the repository
  devIndicators: false,
};
