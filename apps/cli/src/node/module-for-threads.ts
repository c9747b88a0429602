import { fileURLToPath, pathToFileURL } from "node:url";
import { isBuilt } from "@lightcone/authoring/built";

/** A program that runs our sources has a loader for TypeScript. Threads have none, so they get its module compiled. */
export async function moduleForThreads(url: string): Promise<string> {
  if (isBuilt || !url.startsWith("file:")) return url;
  const { compileModule } = await import("@lightcone/authoring/course");
  return pathToFileURL(compileModule(fileURLToPath(url))).href;
}
