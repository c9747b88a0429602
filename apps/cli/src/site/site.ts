import type * as builder from "@lightcone/site-builder";

/** The site builder. Only the commands that serve or build a site load it. */
export type Site = typeof builder;
