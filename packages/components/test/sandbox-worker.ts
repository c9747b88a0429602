/** The worker in the sandbox of a test page: a kernel with two functions, and the packages that a run brings. */
import { openEntryPoints, startWorker } from "@lightcone/sandbox/worker";

// The worker hides these from cells after it has loaded the kernel.
const { wait } = Atomics;
const { Memory } = WebAssembly;

/** Blocks the worker like an endless loop, but leaves the processor idle. */
const hang = () => wait(new Int32Array(new Memory({ initial: 1, maximum: 1, shared: true }).buffer), 0, 0);

const loaded = openEntryPoints({ "lightcone/simulation": { half: (n: number) => n / 2, hang } });

// A cell shows a picture with a value like `{ picture: { type, data } }`.
startWorker({ modules: () => loaded, present: (value) => Object(value).picture ?? null });
