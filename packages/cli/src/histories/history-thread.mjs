// The first module of a thread. It registers the loader for TypeScript, because threads do not inherit it.
import { register } from "tsx/esm/api";

register();
await import("./history-thread.ts");
