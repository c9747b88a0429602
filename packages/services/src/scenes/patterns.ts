/** Recognizes the patterns of other routers in the keys of a table. A table takes them literally, and some courses rely on that. */
const parameter = /^:[\p{ID_Continue}$-]+$/u;

/** Such as `{id}`, `<id>`, `[id]`, `(a|b)` and `img-:id`. A colon after a letter, as in `jobs:cancel`, is ordinary text. */
const foreignPattern = /[{}<>]|^[[(]|[-._@]:/;

/** Why a route will not do what its key suggests; null if it will. */
export function doubtAbout(method: string, path: string): string | null {
  if (method === "ALL" || method === "ANY")
    return `${method} does not stand for other methods. Write one route for each method.`;
  for (const part of path.split("/")) {
    if (parameter.test(part)) continue;
    if (part.startsWith(":"))
      return `All of "${part.slice(1)}" is the name of a parameter, which fits any part of a path. Write a plain name, such as ":id", and examine its value in the route.`;
    if (part.includes("*") || foreignPattern.test(part))
      return `"${part}" is not a pattern, and fits only this very text. Write a parameter such as ":name", which fits one whole part of a path.`;
  }
  return null;
}
