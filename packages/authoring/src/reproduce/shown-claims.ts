import { textsOf } from "@lightcone/mdx";
import { course as builtIn } from "../course/folders.ts";
import { openCourseAt } from "../course/load.ts";
import type { Locate } from "../course/locate.ts";
import { loadClaims, type Claims } from "./load-claims.ts";

/** The course's own claims, and then those of the lessons that it takes from Lightcone; or an error message. */
export async function loadShownClaims(folder: string, locate: Locate): Promise<Claims | string> {
  const own = await loadClaims(folder, locate);
  const reader = openCourseAt(folder);
  const course = await reader.course();
  if (typeof own === "string" || !course.ok || !textsOf(course.value).some(({ from }) => from)) return own;
  const [references, offered] = await Promise.all([reader.references(), loadClaims(builtIn, locate)]);
  if (typeof offered === "string") return offered;
  const missing = new Set(references.ok ? references.value.claims.map(({ id }) => id) : []);
  for (const { id } of own.claims) missing.delete(id);
  return {
    modules: [...own.modules, ...offered.modules],
    claims: [...own.claims, ...offered.claims.filter(({ id }) => missing.has(id))],
  };
}
