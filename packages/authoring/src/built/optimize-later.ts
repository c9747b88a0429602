import { setFlagsFromString } from "node:v8";

/**
 * The flag with which V8 optimizes only the hottest functions. Most code of a lesson runs for less than a second, and optimizing it
 * costs more time than it saves. Node does not start with a flag that its V8 has dropped, so other versions than these get none.
 */
export const optimizeLater = {
  20: "--interrupt-budget=1000000",
  22: "--invocation-count-for-turbofan=30000",
  24: "--invocation-count-for-turbofan=30000",
}[Number(process.versions.node.split(".")[0])];

/** Sets the flag for this process if the command runs lessons or labs. Other commands gain nothing, and their threads would start more slowly. */
export function tuneEngineFor({ name }: { readonly name: string }) {
  if (optimizeLater !== undefined && ["check", "record", "lab", "dev"].includes(name))
    setFlagsFromString(optimizeLater);
}
