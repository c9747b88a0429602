/** The proxies through which the runtime gives each node its own copy of an answer's objects. */
const sources = new WeakMap<object, () => object>();

/** `source` gives the running node's object. */
export function addStandIn(standIn: object, source: () => object): void {
  sources.set(standIn, source);
}

export const isStandIn = (value: unknown): boolean => sources.has(value as object);

/** A proxy lacks the private fields of a `Response` or a `Request`, so the simulator needs the object behind it. */
export const behind = <Value>(value: Value): Value => (sources.get(value as object)?.() as Value) ?? value;
