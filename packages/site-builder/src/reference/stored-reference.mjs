// @ts-check
import { join } from "node:path";
import { ts } from "../cell-modules/compiler.mjs";
import { site } from "../folders.mjs";
import { cache, hashOfFolder, storedResults } from "../stored-results.mjs";
import { referenceOf } from "./extract.mjs";

/** The code that extracts the reference, as it was when this process loaded it. */
const version = `${ts.version} ${hashOfFolder(join(site, "../../packages/site-builder/src"))}`;

/**
 * The data of the API reference. Inferring its types takes seconds, so the build and the tests share the result for the same sources.
 * @param {readonly string[]} doors
 * @param {import("typescript").Program} program
 */
export function storedReferenceOf(doors, program) {
  const sources = program.getSourceFiles().map(({ fileName, text }) => [fileName, text]);
  const stored = storedResults(join(cache, "reference"), version);
  return stored("reference", JSON.stringify([doors, sources]), () => referenceOf(doors, program));
}
