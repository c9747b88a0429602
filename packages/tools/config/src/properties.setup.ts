import * as fc from "fast-check";
import { deep } from "./covered.ts";

// Every run tries the same cases, so that cached results stay valid and every machine finds the same failures. A deep run
// tries more.
fc.configureGlobal({ seed: 1, numRuns: deep(40, 400) });
