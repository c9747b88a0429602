/** Randomness that depends only on the run's seed and the node. */
import type { Process } from "../process.ts";
import { running, runningIfAny, unsupported } from "../running.ts";

/** A loaded draw lies in this share of its range. It still differs from other draws, so a long random key stays unique. */
const LOADED_SHARE = 1e-6;

/** The hexadecimal digits at each end of a loaded UUID that have the same share. */
const LOADED_DIGITS = 5;

function drawFraction({ run, name, random }: Process): number {
  const end = run.noteLoadableDraw(name);
  if (end === null) return random();
  const lowest = end === "low" ? 0 : 1 - LOADED_SHARE;
  return Math.min(lowest + random() * LOADED_SHARE, 1 - Number.EPSILON);
}

function drawUuid({ run, name, random }: Process): string {
  const end = run.noteLoadableDraw(name);
  const digit = (pattern: string) =>
    pattern === "x" ? Math.floor(random() * 16) : 8 + Math.floor(random() * 4);
  const uuid = "xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx".replace(/[xy]/g, (pattern) =>
    digit(pattern).toString(16),
  );
  if (end === null) return uuid;
  const digits = (end === "low" ? "0" : "f").repeat(LOADED_DIGITS);
  return digits + uuid.slice(LOADED_DIGITS, -LOADED_DIGITS) + digits;
}

/** Outside a service, `random` is that of the cell. */
export const SimulatedMath = Object.create(Math, {
  random: {
    value: () => {
      const process = runningIfAny();
      // eslint-disable-next-line no-restricted-properties -- a cell's Math.random draws from its seed
      return process === null ? Math.random() : drawFraction(process);
    },
  },
}) as Math;

type Integers = Uint8Array | Uint16Array | Uint32Array | Int8Array | Int16Array | Int32Array;

const refuseSubtle = Object.freeze(() =>
  unsupported("crypto.subtle", "Replace it with a function of your own in the simulation."),
);
const subtleMethods =
  "decrypt deriveBits deriveKey digest encrypt exportKey generateKey importKey sign unwrapKey verify wrapKey";
const subtle = Object.freeze(
  Object.fromEntries(subtleMethods.split(" ").map((name) => [name, refuseSubtle])),
);

export const crypto = {
  randomUUID(): string {
    return drawUuid(running("crypto.randomUUID"));
  },
  getRandomValues<List extends Integers>(list: List): List {
    const { run, name, random } = running("crypto.getRandomValues");
    run.noteDraw(name);
    for (let place = 0; place < list.length; place++) list[place] = Math.floor(random() * 2 ** 32);
    return list;
  },
  /** Packages read it while they load, so only its methods refuse. */
  get subtle(): never {
    return subtle as never;
  },
};
