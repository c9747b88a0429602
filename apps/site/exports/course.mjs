export * from "@lightcone/site-builder";
