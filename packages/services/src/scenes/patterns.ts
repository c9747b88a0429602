/** Finds the keys of a table that cannot work, such as the patterns of other routers. */
import { didYouMean } from "@lightcone/base";
import { methods } from "../http-limits.ts";

const parameter = /^:[\p{ID_Continue}$-]+$/u;

/** Such as `{id}`, `<id>`, `[id]`, `(a|b)` and `img-:id`. A colon after a letter, as in `jobs:cancel`, is ordinary text. */
const foreignPattern = /[{}<>]|^[[(]|[-._@]:/;

/** Why a route will not do what its key suggests; null if it will. */
export function flawInKey(method: string, path: string): string | null {
  if (method === "ALL" || method === "ANY")
    return `${method} does not stand for other methods. Write one route for each method.`;
  if (!methods.includes(method))
    return `No call can have the method ${method}: ${didYouMean(method, methods) ?? "use one such as GET, POST, PUT or DELETE."}`;
  const parts = path.split("/");
  const repeated = parts.find((part, place) => parameter.test(part) && parts.indexOf(part) < place);
  if (repeated !== undefined) return `Two parameters are called "${repeated}". Give each its own name.`;
  for (const part of parts) {
    if (parameter.test(part)) continue;
    if (part === "." || part === ".." || part.includes("\\"))
      return `No address keeps "${part}" in its path. Write the path without it.`;
    if (part.startsWith(":"))
      return `"${part}" is more than the name of a parameter. Write a plain name, such as ":id", and examine its value in the route.`;
    if (part.includes("*") || foreignPattern.test(part))
      return `"${part}" is a pattern that tables do not have. Write a parameter such as ":name", which fits one whole part of a path. If you mean this very text, percent-encode it.`;
  }
  return null;
}
