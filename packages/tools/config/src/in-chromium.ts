import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { sharedBrowser } from "./shared-browser.ts";

/**
 * Evaluates a module in Chromium and returns its default export. With an `argument`, it calls the export and returns the
 * result. Either must be plain data. Tests use this to prove that the browser computes the same as Node.
 *
 * @throws {Error} if there is no Chromium, or if the module cannot be bundled or throws.
 */
export async function inChromium(module: URL, argument?: number): Promise<unknown> {
  const bundle = await build({
    entryPoints: [fileURLToPath(module)],
    bundle: true,
    write: false,
    format: "iife",
    globalName: "bundled",
    target: "es2022",
  });
  const result = argument === undefined ? "bundled.default" : `bundled.default(${argument})`;
  const page = await (await sharedBrowser()).newPage();
  try {
    return await page.evaluate(`${bundle.outputFiles[0]!.text}\n${result}`);
  } finally {
    await page.close();
  }
}
