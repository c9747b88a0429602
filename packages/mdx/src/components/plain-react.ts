/**
 * A copy of React for trying components. An import would not do: inside the site, Next replaces React by a build without hooks, and
 * elsewhere NODE_ENV would choose between builds with different messages.
 */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { compileFunction } from "node:vm";

/** The package `lightcone` contains exactly these files. */
const files: Readonly<Record<string, string>> = {
  react: "react.production.js",
  "react/jsx-runtime": "react-jsx-runtime.production.js",
  "react-dom": "react-dom.production.js",
  "react-dom/server": "react-dom-server-legacy.node.production.js",
};

const loaded = new Map<string, object>();

export function requireReact(name: string): unknown {
  if (loaded.has(name)) return loaded.get(name);
  if (!Object.hasOwn(files, name)) throw new Error(`there is no module \`${name}\``);
  // The bundler of the site would rewrite an imported `createRequire`.
  const { resolve } = process.getBuiltinModule("node:module").createRequire(import.meta.url);
  const folder = dirname(resolve(`${name.split("/")[0]}/package.json`));
  const filename = join(/* turbopackIgnore: true */ folder, "cjs", files[name]!);
  const code = readFileSync(/* turbopackIgnore: true */ filename, "utf8");
  const exported = {};
  compileFunction(code, ["exports", "require"], { filename })(exported, requireReact);
  loaded.set(name, exported);
  return exported;
}

type Functions = {
  createElement(type: unknown, props: object | null, ...children: readonly unknown[]): unknown;
  renderToString(element: unknown): string;
};

export const createElement: Functions["createElement"] = (...given) =>
  (requireReact("react") as Functions).createElement(...given);

export const renderToString: Functions["renderToString"] = (element) =>
  (requireReact("react-dom/server") as Functions).renderToString(element);
