/** The sites for the tests, served like `npm start` does, with the real content security policy. */
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { serve } from "@lightcone/site-builder";

export type Site = { readonly url: string };

/** The exports of `scripts/build-sites.mjs`, each with its folder on the host. */
const basePaths = { root: "", course: "/course" } as const;
type Name = keyof typeof basePaths;

/** The folder with an export of the test course. */
export const folderOf = (name: Name): string => fileURLToPath(new URL(`../out/${name}`, import.meta.url));

export const withSite = (name: Name, use: (site: Site) => Promise<void>): Promise<void> =>
  withFolder(folderOf(name), basePaths[name], use);

/** The real course: the server at LIGHTCONE_E2E_SITE or, by default, the last build. */
export const withRealCourse = (use: (site: Site) => Promise<void>): Promise<void> => {
  const url = process.env["LIGHTCONE_E2E_SITE"];
  if (url !== undefined) return use({ url: url.endsWith("/") ? url : `${url}/` });
  return withFolder(fileURLToPath(new URL("../../site/out", import.meta.url)), "", use);
};

async function withFolder(dir: string, basePath: string, use: (site: Site) => Promise<void>): Promise<void> {
  if (!existsSync(dir)) throw new Error(`There is no site in ${dir} yet: build it first.`);
  const server = await serve({ dir, port: 0, basePath });
  await use({ url: server.url });
  await server.close();
}
