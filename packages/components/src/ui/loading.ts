/** The loader, for the site's own components. */
export { loadJson, loadModule } from "../session/loading/files.ts";
export { onDemand, type OnDemand } from "../session/loading/loader.ts";
export { NotLoaded, NotLoadedDialog } from "./not-loaded.tsx";
export { isLoaded, useLoaded } from "./use-loaded.ts";
