/** How the commands compile a user's module, and describe its errors. */
import { existsSync } from "node:fs";
import type { BuildFailure, BuildOptions, Message, Plugin } from "esbuild";
import { builtModule } from "@lightcone/authoring/built";
import { adviseRenaming, isFormerName } from "@lightcone/cells/former-names";
import { messageOf } from "./sweep/sweep-error.ts";

/** Packages in CommonJS need `require` for the modules of Node. */
const banner = `import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);`;

/** Imports of `lightcone` and `lightcone/...` lead to the running build, so the module needs no project around it. */
const ownModules: Plugin = {
  name: "lightcone",
  setup: (bundler) =>
    bundler.onResolve({ filter: /^(?:lightcone$|@?lightcone\/)/ }, ({ path }) => {
      if (isFormerName(path)) return { errors: [{ text: adviseRenaming(path) }] };
      const file = builtModule(path);
      return existsSync(file) ? { path: file } : undefined;
    }),
};

export const moduleOptions: BuildOptions = {
  bundle: true,
  format: "esm",
  platform: "node",
  target: "node26",
  tsconfigRaw: {},
  plugins: [ownModules],
  banner: { js: banner },
  minifyWhitespace: true, // removes the comments with paths, which differ between machines
  legalComments: "none",
  sourcemap: true,
  sourcesContent: false,
  logLevel: "silent",
};

export function compileFailure(path: string, error: Partial<BuildFailure>): string {
  const reasons = error.errors?.map(describe) ?? [messageOf(error)];
  return `${path} cannot be compiled. Correct it, or install the packages that it imports.\n${reasons.join("\n")}`;
}

const describe = ({ location, text }: Message): string =>
  location === null ? `  ${text}` : `  ${location.file}:${location.line}:${location.column + 1}  ${text}`;

/** The message of an error and the first places of its stack. */
export function describeError(error: unknown): string {
  const stack = error instanceof Error ? (error.stack ?? "") : "";
  const places = stack.split("\n").filter((line) => /^\s+at /.test(line));
  return [`  ${messageOf(error)}`, ...places.slice(0, 3)].join("\n");
}
