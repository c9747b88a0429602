/** The `process` of a loaded service. A crash comes without a signal, so listeners of SIGTERM and the like never run. */
import { EventEmitter } from "node:events";
import { web } from "@lightcone/services";
import { running, unsupported } from "@lightcone/services/loader";
import type { DefineEnv } from "./variables.ts";

function nextTick(callback: (...values: unknown[]) => void, ...values: unknown[]): void {
  if (typeof callback !== "function") throw new TypeError("process.nextTick needs a function.");
  running("process.nextTick").nextTick(() => callback(...values));
}

const nowNs = () => Math.round(web.performance.now() * 1e6);

function hrtime([seconds, ns]: readonly [number, number] = [0, 0]): [number, number] {
  const elapsedNs = nowNs() - seconds * 1e9 - ns;
  return [Math.floor(elapsedNs / 1e9), elapsedNs % 1e9];
}
hrtime.bigint = () => BigInt(nowNs());

function refuseRescue(event: unknown): void {
  if (event === "uncaughtException" || event === "unhandledRejection")
    unsupported(
      `process.on("${event}")`,
      "Such an error ends the run. Move the listener to the module that listens on a port, or replace the package that adds it.",
    );
}

export const processWith = (defineEnv: DefineEnv): object =>
  defineEnv(
    Object.assign(new EventEmitter().on("newListener", refuseRescue), {
      [Symbol.toStringTag]: "process",
      versions: {},
      nextTick,
      hrtime,
    }),
  );
