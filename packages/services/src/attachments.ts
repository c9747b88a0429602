/** Its constructor returns the given object, so that a subclass adds its private fields to that object. */
class Given {
  constructor(object: object) {
    return object;
  }
}

type Attachments<Value> = {
  attach(object: object, value: Value): void;
  read(object: unknown): Value | undefined;
};

/**
 * Attaches values to objects invisibly, as a `WeakMap` does, but in a private field. Entries of weak maps are slow to add and to
 * collect. Each object takes one value, before it is frozen.
 */
export function createAttachments<Value>(): Attachments<Value> {
  return class Attached extends Given {
    #value: Value | undefined;

    static attach(object: object, value: Value): void {
      new Attached(object).#value = value;
    }

    static read(object: unknown): Value | undefined {
      return typeof object === "object" && object !== null && #value in object ? object.#value : undefined;
    }
  };
}
