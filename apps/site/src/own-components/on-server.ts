import type { Bundle } from "@lightcone/mdx/load";

const shared = globalThis as { lightconeBundles?: Map<string, Bundle["evaluate"]> };

/**
 * The bundles of components on the server, by their addresses. Next runs server components and client components in separate
 * sets of modules. Props would carry the code into every page, so the two share this global instead.
 */
export const bundlesOnServer = () => (shared.lightconeBundles ??= new Map<string, Bundle["evaluate"]>());
