/** Replaces MyST's `{{ name }}` by its value from the settings or the front matter, in a text whose code is protected. */
import { asData } from "../source/yaml.ts";
import type { Context } from "./context.ts";

export function substitute(text: string, { site, page, placeholders, convert }: Context): string {
  if (page.tool !== "myst") return text;
  const values = {
    ...site.project.substitutions,
    ...asData(page.data["substitutions"]),
    ...asData(asData(page.data["myst"])["substitutions"]),
  };
  return text.replace(/\{\{ *(\w+) *\}\}/g, (source, name: string) => {
    const value = values[name];
    if (typeof value !== "string" && typeof value !== "number") return source;
    // A value that names itself must not loop.
    const written = String(value).trim().replaceAll(source, "");
    if (written.includes("\n")) return placeholders.block(() => ["", ...convert(written), ""]);
    return placeholders.inline(convert(written).join(" "));
  });
}
