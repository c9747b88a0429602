/** Leads from the lines of a service's bundle back to the user's files. */
import { SourceMap, type SourceMapPayload } from "node:module";
import { unescape } from "node:querystring";
import type { Bundle } from "./bundle.ts";

let bundles = 0;

export const isOwn = (place: string): boolean => !/[ /]node_modules\//.test(place);

/** The name under which a bundle finds its node's global object. */
export const globalName = "lightcone$global";

/** V8 quotes the compiled code in messages such as "JSON.pars is not a function". The bundler has renamed the imports. */
export function asWritten(message: string): string {
  const text = message.replaceAll(`${globalName}.`, "");
  if (!/ is not (?:a function|a constructor|iterable)/.test(text)) return text;
  return text
    .replace(/\(0 ?, (import_[\w$.]+)\)/g, "$1")
    .replace(/\bimport_\w+\.default(?= )/, "the default import")
    .replace(/\bimport_\w+\.(?:default\.)?/g, "");
}

export type Places = Omit<ReturnType<typeof placesIn>, "addPlace" | "listOwnLines">;

/** The bundle must run under `filename`, so that stacks show its lines. */
export function placesIn(bundle: Bundle) {
  const filename = `lightcone-service-${++bundles}`;
  const frame = new RegExp(`${filename}:(\\d+)`, "g");
  const map = new SourceMap(JSON.parse(bundle.map) as SourceMapPayload);
  const lines = bundle.code.split("\n");

  /** Null for the code of the bundler. */
  function placeOf(line: number, column = lines[line - 1]?.search(/\S/) ?? 0): string | null {
    const entry = map.findEntry(line - 1, column);
    const isMapped = "originalSource" in entry && entry.generatedLine === line - 1;
    return isMapped ? `line ${entry.originalLine + 1} of ${unescape(entry.originalSource)}` : null;
  }

  function siteOf(line: number, column?: number): string | null {
    const place = placeOf(line, column);
    return place !== null && isOwn(place) ? place : null;
  }

  function placesInStack(error: unknown): string[] {
    const frames = error instanceof Error ? [...(error.stack ?? "").matchAll(frame)] : [];
    return frames.flatMap(([, line]) => placeOf(Number(line)) ?? []);
  }

  /** The mistake for an unhandled rejection has that error as its cause, and knows only the last `await` before it. */
  function addPlace(error: unknown): void {
    if (!(error instanceof Error)) return;
    const known = "site" in error ? error.site : null;
    const places = [...(known === null ? placesInStack(error) : []), ...placesInStack(error.cause)];
    const site = places.find(isOwn) ?? known ?? places[0] ?? null;
    if (site === known) return;
    Reflect.set(error, "site", site);
    Reflect.set(error, "message", `${asWritten(String(error.message))} (${site})`);
  }

  /** Leaves out the lines of packages and of the bundler. `code` has the lines of the bundle, perhaps rewritten. */
  const listOwnLines = (code: string) => code.split("\n").filter((_, place) => siteOf(place + 1) !== null);

  return { filename, placeOf, siteOf, placesInStack, addPlace, listOwnLines };
}
