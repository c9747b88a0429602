const origin = "https://site.invalid";

/**
 * The links and pictures of a rendered page that lead nowhere, among those that begin or end in `/docs/`. `contentAt` gives null for
 * an address that the site lacks.
 */
export async function deadLinks(
  page: string,
  contentAt: (path: string) => Promise<string | null>,
): Promise<string[]> {
  const tags = (await contentAt(page))!.matchAll(/<(?:a|img)\b[^>]*? (?:href|src)="([^"]*)"/g);
  const dead: string[] = [];
  for (const link of new Set([...tags].map((tag) => tag[1]!))) {
    const url = new URL(link, origin + page);
    if (url.origin !== origin || ![page, url.pathname].some((path) => path.startsWith("/docs/"))) continue;
    const content = await contentAt(url.pathname);
    // The address of a drill may end with a variant, which its script reads.
    const anchor = decodeURIComponent(url.hash.slice(1)).replace(/^(drill-.+)\.\d+$/, "$1");
    if (content === null || (anchor !== "" && !content.includes(` id="${anchor}"`))) dead.push(link);
  }
  return dead;
}
