/** Raft with five servers and one crash, without a reduction. The benchmark of `exploreOverCores` in `authoring` loads it. */
import { committing, oneCrash } from "../evidence/raft/one-crash.ts";

const scope = { nodes: 5, terms: 1, elections: 1, restarts: false };
export const raft = { protocol: committing(scope), options: oneCrash(scope) };
