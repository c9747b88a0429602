import { byName, livePairs, type Pair, Pairs, pairsIn, type PairsInit } from "./pairs.ts";
import { tagClass } from "./tags.ts";

/** The form of a method, and of a header's name. */
export const isToken = (text: string): boolean => /^[\w!#$%&'*+.^`|~-]+$/.test(text);

function checkedName(given: string): string {
  const name = String(given);
  if (isToken(name)) return name.toLowerCase();
  throw new TypeError(`"${name}" is an invalid header name. Use letters, digits and hyphens.`);
}

function checkedValue(given: string): string {
  const value = String(given).replace(/^[\t\n\r ]+|[\t\n\r ]+$/g, "");
  if (!/[\0\n\r\u0100-\uffff]/.test(value)) return value;
  throw new TypeError(`"${value}" is an invalid header value. Encode it with encodeURIComponent.`);
}

const joined = (name: string, values: readonly string[]) => values.join(name === "cookie" ? "; " : ", ");

/** The headers of a request or a response. Their names ignore case. */
export class Headers extends Pairs {
  readonly #values = new Map<string, string[]>();
  #sorted: Pair[] | null = null;

  static {
    tagClass(this, "Headers");
  }

  constructor(init?: PairsInit | null) {
    super();
    if (init != null) for (const [name, value] of pairsIn(init)) this.append(name, value);
  }

  get(name: string): string | null {
    const key = checkedName(name);
    const values = this.#values.get(key);
    return values === undefined ? null : joined(key, values);
  }

  has(name: string): boolean {
    return this.#values.has(checkedName(name));
  }

  set(name: string, value: string): void {
    this.#values.set(checkedName(name), [checkedValue(value)]);
    this.#sorted = null;
  }

  append(name: string, value: string): void {
    const key = checkedName(name);
    this.#values.set(key, [...(this.#values.get(key) ?? []), checkedValue(value)]);
    this.#sorted = null;
  }

  delete(name: string): void {
    this.#values.delete(checkedName(name));
    this.#sorted = null;
  }

  getSetCookie(): string[] {
    return [...(this.#values.get("set-cookie") ?? [])];
  }

  entries(): IterableIterator<[string, string]> {
    return livePairs(() => (this.#sorted ??= this.#pairs().sort(byName)));
  }

  #pairs(): Pair[] {
    const pairs: Pair[] = [];
    for (const [name, values] of this.#values) {
      if (name === "set-cookie") for (const value of values) pairs.push([name, value]);
      else pairs.push([name, joined(name, values)]);
    }
    return pairs;
  }
}
