/** The names that cells get from `lightcone/services`, if one of them imports it. */
import { mayImport, servicesModule } from "./module-names.ts";

export const usesServices = (cells: readonly { readonly source: string }[]): boolean =>
  cells.some(({ source }) => mayImport(source, servicesModule));

/** The values in its namespace `web` that other cells lack. Their types also fit its `Promise`, `Date`, `Math` and `structuredClone`. */
export const webNames: readonly string[] = [
  "AbortController",
  "AbortSignal",
  "clearInterval",
  "clearTimeout",
  "crypto",
  "DOMException",
  "fetch",
  "Headers",
  "performance",
  "queueMicrotask",
  "Request",
  "Response",
  "setInterval",
  "setTimeout",
  "URL",
  "URLSearchParams",
];

/** TypeScript that declares these names as globals, except those that cells have taken. The capitalized ones are classes. */
export function declareWebNames(taken: ReadonlySet<string> = new Set()): string {
  // Unlike an alias, a constant shows its signature in the editor.
  const lines = webNames
    .filter((name) => !taken.has(name))
    .flatMap((name) => [
      `  const ${name}: typeof lightcone$services.web.${name};`,
      ...(/^[A-Z]/.test(name) ? [`  type ${name} = lightcone$services.web.${name};`] : []),
    ]);
  if (!taken.has("RequestInit"))
    lines.push("  type RequestInit = NonNullable<Parameters<typeof lightcone$services.web.fetch>[1]>;");
  const imports = `import * as lightcone$services from "${servicesModule}";`;
  return [imports, "declare global {", ...lines, "}", ""].join("\n");
}
