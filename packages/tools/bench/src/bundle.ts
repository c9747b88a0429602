import { existsSync } from "node:fs";
import { join, sep } from "node:path";
import { build, type Plugin } from "esbuild";

/** Takes the packages that a workload imports by name from `root`. Imports by path stay in the working tree. */
const packagesOf = (root: string): Plugin => ({
  name: "packages",
  setup(bundler) {
    bundler.onResolve({ filter: /^@lightcone\// }, ({ path, kind, importer }) => {
      if (!importer.startsWith(import.meta.dirname + sep)) return undefined;
      // Without this test, the search would continue upward and find the package of the working tree.
      if (!existsSync(join(root, "node_modules", ...path.split("/", 2))))
        return { errors: [{ text: `The package of "${path}" is missing` }] };
      return bundler.resolve(path, { kind, resolveDir: root });
    });
  },
});

/** Makes a program from a workload and the packages in `root`, because users run bundles too. */
export async function bundle(workload: string, root: string, outfile: string): Promise<void> {
  const contents = `import workload from ${JSON.stringify(workload)};
    import { answer } from "./measure.ts";
    console.log(JSON.stringify(await answer(workload, process.argv.slice(2))));`;
  await build({
    stdin: { contents, resolveDir: import.meta.dirname },
    outfile,
    bundle: true,
    format: "esm",
    platform: "node",
    // The first finds its own program for `loadService`, and the second calls `require` for modules of Node.
    external: ["esbuild", "@sinonjs/fake-timers"],
    loader: { ".pml": "text" },
    tsconfigRaw: {}, // the same settings for both commits
    logLevel: "silent",
    plugins: [packagesOf(root)],
  });
}
