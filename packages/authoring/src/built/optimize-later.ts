import { setFlagsFromString } from "node:v8";

/**
 * The flags with which V8 optimizes only the hottest functions. Most code of a lesson runs for less than a second, and optimizing it
 * costs more time than it saves. Node does not start with a flag that its V8 has dropped, so a later version gets none.
 */
export const optimizeLater: readonly string[] = process.versions.node.startsWith("26.")
  ? ["--invocation-count-for-turbofan=30000"]
  : [];

/** Sets the flags for this process if the command runs lessons or labs. Other commands gain nothing, and their threads would start more slowly. */
export function tuneEngineFor({ name }: { readonly name: string }) {
  if (!["check", "record", "lab", "dev"].includes(name)) return;
  for (const flag of optimizeLater) setFlagsFromString(flag);
}
