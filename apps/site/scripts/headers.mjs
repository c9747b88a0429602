// @ts-check
/**
 * The `_headers` file that many static hosts understand: a line with a path pattern, and below it, indented, the headers for
 * matching paths. Hosts differ if two matching rules set the same header, so our rules never do that.
 */

/** @typedef {{ pattern: string, headers: [string, string][] }} Rule */

const browserFeatures = ["camera", "geolocation", "microphone", "payment", "usb", "serial", "midi"];

/**
 * The rules for an export. Some hosts read only the first 100, so the pages of the glossary share one. They have their policies in
 * their `meta` elements, like all pages; only `frame-ancestors` must be in a header.
 * @param {{ address: string, policy: string }[]} pages every page's address, with the base path, and its policy
 * @param {string} basePath
 * @returns {Rule[]}
 */
export function headerRules(pages, basePath) {
  const glossary = `${basePath}/glossary/`;
  const isInGlossary = (/** @type {{ address: string }} */ { address }) => address.startsWith(glossary);
  return [
    {
      pattern: `${basePath}/*`,
      headers: [
        ["X-Content-Type-Options", "nosniff"],
        ["Referrer-Policy", "strict-origin-when-cross-origin"],
        ["Permissions-Policy", browserFeatures.map((feature) => `${feature}=()`).join(", ")],
        // For the sandbox document, which has no policy below: only this site may embed it.
        ["X-Frame-Options", "SAMEORIGIN"],
      ],
    },
    {
      pattern: `${basePath}/_next/static/*`,
      headers: [["Cache-Control", "public, max-age=31536000, immutable"]],
    },
    ...(pages.some(isInGlossary)
      ? [
          {
            pattern: `${glossary}*`,
            headers: /** @type {[string, string][]} */ ([
              ["Content-Security-Policy", "frame-ancestors 'none'"],
            ]),
          },
        ]
      : []),
    ...pages
      .filter((page) => !isInGlossary(page))
      .map(({ address, policy }) => ({
        pattern: address,
        headers: /** @type {[string, string][]} */ ([
          ["Content-Security-Policy", `${policy}; frame-ancestors 'none'`],
        ]),
      })),
  ];
}

/**
 * At most 100 rules, if possible, because Cloudflare Pages ignores the others. In a larger site, all lessons of a course share one
 * rule, as the pages of the glossary do.
 * @param {Rule[]} rules
 * @returns {Rule[]}
 */
export function withinLimits(rules) {
  if (rules.length <= 100) return rules;
  /** @type {Rule["headers"]} */
  const headers = [["Content-Security-Policy", "frame-ancestors 'none'"]];
  const shared = rules.map((rule) => {
    const pattern = rule.pattern.replace(/\/lessons\/[^/]+\/$/, "/lessons/*");
    // The site or a course may itself be in a folder "lessons". Its sandbox must stay in its frame.
    const isLesson =
      pattern !== rule.pattern &&
      !rules.some((other) => other.pattern.endsWith("*") && matches(pattern, other.pattern));
    return isLesson ? { pattern, headers } : rule;
  });
  return [...new Map(shared.map((rule) => [rule.pattern, rule])).values()];
}

/** @param {Rule[]} rules */
export function formatHeaders(rules) {
  const lines = rules.flatMap(({ pattern, headers }) => [
    pattern,
    ...headers.map(([name, value]) => `  ${name}: ${value}`),
  ]);
  return `${lines.join("\n")}\n`;
}

/**
 * Reads a `_headers` file. Throws an error for a line that is neither a path nor a header.
 * @param {string} text
 * @returns {Rule[]}
 */
export function parseHeaders(text) {
  /** @type {Rule[]} */
  const rules = [];
  text.split("\n").forEach((line, index) => {
    if (line.trim() === "" || line.trimStart().startsWith("#")) return;
    if (/^\S/.test(line)) {
      rules.push({ pattern: line.trim(), headers: [] });
      return;
    }
    const header = /^\s+([\w-]+):\s*(.+?)\s*$/.exec(line);
    const rule = rules.at(-1);
    if (!header || !rule)
      throw new Error(`_headers:${index + 1}: expected a path, or below one "  Name: value"`);
    rule.headers.push([/** @type {string} */ (header[1]), /** @type {string} */ (header[2])]);
  });
  return rules;
}

/**
 * The headers for an address. In a pattern, `*` matches anything.
 * @param {Rule[]} rules
 * @param {string} address a URL's path
 */
export function headersFor(rules, address) {
  return rules.filter(({ pattern }) => matches(pattern, address)).flatMap(({ headers }) => headers);
}

/** @param {string} pattern @param {string} address */
function matches(pattern, address) {
  const expression = pattern.split("*").map((part) => part.replace(/[.+?^${}()|[\]\\]/g, "\\$&"));
  return new RegExp(`^${expression.join(".*")}$`).test(address);
}
