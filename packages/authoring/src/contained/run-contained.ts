/** Runs the code of students, so that it reaches neither the computer nor other answers. `docs/grading.md` has the limits. */
import type { ExecuteOptions } from "../execute/execute.ts";
import { withModules } from "../execute/with-modules.ts";
import { openBundles } from "./bundle.ts";
import { runBundled, type Options, type TestRequest, type TestResult } from "./run-bundled.ts";

/**
 * Runs tests with the library and the modules of a course. Calls with the same `bundles` share the compiled library.
 * @throws {LibraryError} if the library does not load.
 */
export const runContained = (
  requests: readonly TestRequest[],
  options: ExecuteOptions & Options,
  bundles = openBundles(options.library),
): Promise<TestResult[]> =>
  runBundled(
    requests.map((request) => withModules(request, options.modules)),
    bundles,
    options,
  );
