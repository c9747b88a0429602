/** The two pages of a site with several courses that belong to no course. They use the styles of the first course. */
import { escapeHtml, plural } from "@lightcone/base";
import type { CourseList } from "@lightcone/mdx/load";
import { inlineScripts, pagePolicy, withPolicy } from "./policy.ts";

/**
 * The page that lists the courses, and its policy.
 * @param home The home page of the first course.
 */
export function frontPage({ title, description, courses }: CourseList, home: string, basePath: string) {
  const entries = courses.map(({ name, course }) => {
    const count = course.parts.flatMap(({ lessons }) => lessons).length;
    const language = `lang="${course.language ?? "en"}" dir="auto"`;
    return `<h2 ${language}><a href="${basePath}/${name}/">${escapeHtml(course.title)}</a></h2>
<p ${language}>${escapeHtml(course.description)}</p><p class="source">${count} ${plural(count, "lesson")}</p>`;
  });
  const page = `<!doctype html><html lang="en"><head><meta charset="utf-8"/>
<meta name="viewport" content="width=device-width, initial-scale=1"/>
<title>${escapeHtml(title)}</title><meta name="description" content="${escapeHtml(description ?? title)}"/>
${stylesOf(home)}</head>
<body><main><div class="plain" style="padding-block-end:4rem;overflow-wrap:anywhere"><h1>${escapeHtml(title)}</h1>
${description === undefined ? "" : `<p>${escapeHtml(description)}</p>`}
${entries.join("\n")}</div></main></body></html>`;
  const policy = pagePolicy(page);
  return { html: withPolicy(page, policy), policy };
}

/** The page for unknown addresses. */
export function missingPage({ courses }: CourseList, home: string, basePath: string) {
  const description =
    "The address may contain a typo, or the page may have moved. This site has the courses below.";
  return frontPage({ title: "Page not found", description, courses }, home, basePath);
}

/** The styles and the icon of a page, and the script that chooses between light and dark. */
export function stylesOf(html: string) {
  const [head = ""] = html.split("</head>");
  const styles = head.match(/<link\b[^>]*\srel="stylesheet"[^>]*>|<style\b.*?<\/style>/gs) ?? [];
  const icon = html.match(/<link\b[^>]*\srel="icon"[^>]*>/g) ?? [];
  const scripts = inlineScripts(head).filter((script) => script.includes("themeChoice"));
  return [...styles, ...icon, ...scripts.map((script) => `<script>${script}</script>`)].join("");
}
