/** Runs before `npm run build`. `build.ts` compiles nothing, because it is also a target of Nx. */
import { compilePlatform } from "./workspace.ts";

await compilePlatform();
