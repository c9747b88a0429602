/** Randomness that depends only on the run's seed and the node. */
import type { Process } from "../process.ts";
import { running, runningIfAny, unsupported } from "../running.ts";

/** The generator of a node that is about to draw. Its run notes that the seed matters. */
function generatorOf({ run, name, random }: Process): () => number {
  run.noteDraw(name);
  return random;
}

/** Outside a service, `random` is that of the cell. */
export const SimulatedMath = Object.create(Math, {
  random: {
    value: () => {
      const process = runningIfAny();
      // eslint-disable-next-line no-restricted-properties -- a cell's Math.random draws from its seed
      return process === null ? Math.random() : generatorOf(process)();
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
    const random = generatorOf(running("crypto.randomUUID"));
    const digit = (pattern: string) =>
      pattern === "x" ? Math.floor(random() * 16) : 8 + Math.floor(random() * 4);
    return "xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx".replace(/[xy]/g, (pattern) => digit(pattern).toString(16));
  },
  getRandomValues<List extends Integers>(list: List): List {
    const random = generatorOf(running("crypto.getRandomValues"));
    for (let place = 0; place < list.length; place++) list[place] = Math.floor(random() * 2 ** 32);
    return list;
  },
  /** Packages read it while they load, so only its methods refuse. */
  get subtle(): never {
    return subtle as never;
  },
};
