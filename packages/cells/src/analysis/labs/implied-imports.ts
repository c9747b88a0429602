import type { LabTests } from "../exercises/lab.ts";

/** The import that is assumed for code which gets the services in another way. */
export const servicesImport = 'import "lightcone/services";';

/**
 * The imports that count as part of every answer when its types are checked and its hints are chosen. If a lab allows
 * `lightcone/services`, answers are async code with `fetch` and timers, whether or not they import it. Otherwise there are none.
 */
export const listImpliedImports = ({ imports }: LabTests): string[] =>
  imports.some((module) => /^lightcone\/services\b/.test(module)) ? [servicesImport] : [];
