/**
 * The `_headers` file that many static hosts understand: a line with a path pattern, and below it, indented, the headers for
 * matching paths. Hosts differ if two matching rules set the same header, so our rules never do that.
 */

export type Rule = { pattern: string; headers: [string, string][] };

const browserFeatures = ["camera", "geolocation", "microphone", "payment", "usb", "serial", "midi"];

/** Cloudflare Pages ignores all later rules. */
const mostRules = 100;

const unframed = "frame-ancestors 'none'";

/** The folders with so many pages that they share one rule. */
const sharedFolders = ["glossary", "docs"];

const policyRule = (pattern: string, policy: string): Rule => ({
  pattern,
  headers: [["Content-Security-Policy", policy]],
});

/**
 * The rules for an export. Some hosts read only the first 100, so the pages of the glossary, of the reference and of embeds share one
 * each. They have their policies in their `meta` elements, like all pages; only `frame-ancestors` must be in a header.
 * @param pages every page's address, with the base path, and its policy
 */
export function headerRules(pages: { address: string; policy: string }[], basePath: string): Rule[] {
  const isIn = (folder: string) => (page: { address: string }) =>
    page.address.startsWith(`${basePath}/${folder}/`);
  return [
    {
      pattern: `${basePath}/*`,
      headers: [
        ["X-Content-Type-Options", "nosniff"],
        ["Referrer-Policy", "strict-origin-when-cross-origin"],
        ["Permissions-Policy", browserFeatures.map((feature) => `${feature}=()`).join(", ")],
        // For all addresses without `frame-ancestors` below, such as unknown ones: no other site may frame them.
        ["X-Frame-Options", "SAMEORIGIN"],
      ],
    },
    {
      pattern: `${basePath}/_next/static/*`,
      headers: [["Cache-Control", "public, max-age=31536000, immutable"]],
    },
    ...(pages.some(isIn("embed")) ? embedRules(basePath) : []),
    ...sharedFolders
      .filter((folder) => pages.some(isIn(folder)))
      .map((folder) => policyRule(`${basePath}/${folder}/*`, unframed)),
    ...pages
      .filter((page) => !["embed", ...sharedFolders].some((folder) => isIn(folder)(page)))
      .map(({ address, policy }) => policyRule(address, `${policy}; ${unframed}`)),
  ];
}

/**
 * Lets any site frame the embed pages and the sandbox document inside them. Browsers ignore `X-Frame-Options` if a response has
 * `frame-ancestors`, so no rule has to remove that header. `file:` is for a page that its author tries out from a disk.
 */
export const embedRules = (basePath: string) =>
  ["embed", "generated/sandbox"].map((folder) =>
    policyRule(`${basePath}/${folder}/*`, "frame-ancestors * file:"),
  );

/**
 * At most 100 rules, if possible. In a larger site, all lessons of a course share one rule, as the pages of the glossary do. If that is
 * not enough, the last rules with `frame-ancestors 'none'` are left out: `X-Frame-Options` still keeps other sites from framing their
 * pages, but embeds do not work without their rules.
 */
export function withinLimits(rules: Rule[], limit = mostRules): Rule[] {
  if (rules.length <= limit) return rules;
  const shared = rules.map((rule) => {
    const pattern = rule.pattern.replace(/\/lessons\/[^/]+\/$/, "/lessons/*");
    // The site or a course may itself be in a folder "lessons". Its sandbox must stay in its frame.
    const isLesson =
      pattern !== rule.pattern &&
      !rules.some((other) => other.pattern.endsWith("*") && matches(pattern, other.pattern));
    return isLesson ? policyRule(pattern, unframed) : rule;
  });
  const fewer = [...new Map(shared.map((rule) => [rule.pattern, rule])).values()];
  const optional = fewer.filter(({ headers }) => headers.some(([, value]) => value.endsWith(unframed)));
  const leftOut = new Set(optional.reverse().slice(0, Math.max(0, fewer.length - limit)));
  return fewer.filter((rule) => !leftOut.has(rule));
}

export function formatHeaders(rules: Rule[]) {
  const lines = rules.flatMap(({ pattern, headers }) => [
    pattern,
    ...headers.map(([name, value]) => `  ${name}: ${value}`),
  ]);
  return `${lines.join("\n")}\n`;
}

/** The author's rules follow this line. Only the host reads them, because each host extends the syntax. */
const ownRulesHeading = "# The course's own rules:\n";

/** Our rules, and then the text of the author's own `_headers`. */
export function formatSiteHeaders(rules: Rule[], own: string): string {
  const ownCount = own.match(/^[^\s#]/gm)?.length ?? 0;
  const ours = formatHeaders(withinLimits(rules, mostRules - ownCount));
  return own === "" ? ours : ours + ownRulesHeading + own;
}

/** Reads our rules in a `_headers` file. Throws an error for a line that is neither a path nor a header. */
export function parseHeaders(text: string): Rule[] {
  const rules: Rule[] = [];
  const [ours = ""] = text.split(ownRulesHeading);
  ours.split("\n").forEach((line, index) => {
    if (line.trim() === "" || line.trimStart().startsWith("#")) return;
    if (/^\S/.test(line)) {
      rules.push({ pattern: line.trim(), headers: [] });
      return;
    }
    const header = /^\s+([\w-]+):\s*(.+?)\s*$/.exec(line);
    const rule = rules.at(-1);
    if (!header || !rule)
      throw new Error(`_headers:${index + 1}: expected a path, or below one "  Name: value"`);
    rule.headers.push([header[1] as string, header[2] as string]);
  });
  return rules;
}

/**
 * The headers for an address. In a pattern, `*` matches anything.
 * @param address a URL's path
 */
export function headersFor(rules: Rule[], address: string) {
  return rules.filter(({ pattern }) => matches(pattern, address)).flatMap(({ headers }) => headers);
}

function matches(pattern: string, address: string) {
  const expression = pattern.split("*").map((part) => part.replace(/[.+?^${}()|[\]\\]/g, "\\$&"));
  return new RegExp(`^${expression.join(".*")}$`).test(address);
}
