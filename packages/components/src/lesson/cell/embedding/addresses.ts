/** The path of the embed page of a cell or an exercise. Other sites link to it, so it never changes. */
export const embedPath = (slug: string, id: string) => `/embed/${slug}/${id}/` as const;

/**
 * The address of the course, without a slash at its end, if the page is that of the lesson; null for any other page with
 * cells, such as the home page. Only the cells of lessons have embed pages.
 */
export function courseAround(page: Pick<URL, "origin" | "pathname">, slug: string): string | null {
  const folder = page.pathname.replace(/\/(?:index\.html)?$/, "");
  const own = `/lessons/${slug}`;
  return folder.endsWith(own) ? page.origin + folder.slice(0, -own.length) : null;
}
