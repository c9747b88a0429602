/** The addresses of the notebook page. Everything is after `#`, so that no server sees it. */

export type Route =
  /** An empty notebook, with the templates and the reader's notebooks. */
  | { readonly kind: "start" }
  | { readonly kind: "saved"; readonly id: string }
  | { readonly kind: "template"; readonly id: string }
  | { readonly kind: "link"; readonly fragment: string };

export function routeOf(hash: string): Route {
  const fragment = hash.replace(/^#/, "");
  if (fragment === "" || fragment === "main") return { kind: "start" };
  const [, template, id] = /^my\/(template\/)?(.+)$/.exec(fragment) ?? [];
  if (id === undefined) return { kind: "link", fragment };
  return { kind: template === undefined ? "saved" : "template", id };
}

export const savedHash = (id: string) => `#my/${id}`;
export const templateHash = (id: string) => `#my/template/${id}`;

/** The complete address of a page of this course, from its path without the first slash. */
export const pageAddress = (path: string): string =>
  new URL((document.documentElement.dataset["base"] ?? "/") + path, location.href).href;
