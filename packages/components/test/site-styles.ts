import type { Page } from "@playwright/test";
import { build } from "esbuild";
import { basename } from "node:path";

const styles = `
@import "../../../apps/site/styles/theme.css";
@import "../../../apps/site/styles/fonts.css";
@import "../../../apps/site/styles/base.css";
#root { padding-inline: var(--edge); }`;

/** Gives a page the fonts, colors and margins of the site, which decide what fits into a row. They last until a reload. */
export async function addSiteStyles(page: Page): Promise<void> {
  const { outputFiles } = await build({
    stdin: { contents: styles, loader: "css", resolveDir: import.meta.dirname },
    loader: { ".woff2": "file" },
    bundle: true,
    write: false,
    outdir: "/",
  });
  for (const { path, contents } of outputFiles)
    await page.route(`/${basename(path)}`, (route) => route.fulfill({ body: Buffer.from(contents) }));
  await page.addStyleTag({ content: outputFiles.find(({ path }) => path.endsWith(".css"))!.text });
  await page.evaluate(async () => {
    const own = [...document.fonts].filter(({ family }) => !family.includes("stand-in"));
    await Promise.all(own.map((font) => font.load()));
  });
}
