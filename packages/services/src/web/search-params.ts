import { byName, livePairs, type Pair, Pairs, pairsIn, type PairsInit } from "./pairs.ts";
import { tagClass } from "./tags.ts";
import { percentDecoded, percentEncoded, wellFormed } from "./utf8.ts";

const encoded = (text: string) => percentEncoded(text, /[^\w*. -]/gu).replaceAll(" ", "+");

const pairsOfQuery = (query: string): Pair[] =>
  query
    .replaceAll("+", " ")
    .split("&")
    .filter(Boolean)
    .map((pair) => /^([^=]*)=?(.*)$/s.exec(pair)!.slice(1).map(percentDecoded) as Pair);

/** Without a value, every pair with the name matches. */
const matching = (name: string, value?: string) => (pair: Pair) =>
  pair[0] === wellFormed(name) && (value === undefined || pair[1] === wellFormed(value));

/** Fills the parameters from the query of a URL, which then learns of each change. */
export let bindToQuery: (
  parameters: URLSearchParams,
  query: string,
  onChange: (query: string) => void,
) => void;

export class URLSearchParams extends Pairs {
  #pairs: Pair[];
  #onChange: ((query: string) => void) | null = null;

  static {
    tagClass(this, "URLSearchParams");
    bindToQuery = (parameters, query, onChange) => {
      parameters.#pairs = pairsOfQuery(query);
      parameters.#onChange = onChange;
    };
  }

  constructor(init: string | PairsInit = "") {
    super();
    this.#pairs =
      Object(init) === init
        ? pairsIn(init as PairsInit).map((pair) => pair.map(wellFormed) as Pair)
        : pairsOfQuery(wellFormed(init ?? "").replace(/^\?/, ""));
  }

  get size(): number {
    return this.#pairs.length;
  }

  getAll(name: string): string[] {
    return this.#pairs.filter(matching(name)).map(([, value]) => value);
  }

  get(name: string): string | null {
    return this.#pairs.find(matching(name))?.[1] ?? null;
  }

  has(name: string, value?: string): boolean {
    return this.#pairs.some(matching(name, value));
  }

  append(name: string, value: string): void {
    this.#pairs.push([wellFormed(name), wellFormed(value)]);
    this.#onChange?.(this.toString());
  }

  set(name: string, value: string): void {
    const place = this.#pairs.findIndex(matching(name));
    this.delete(name);
    this.#pairs.splice(place === -1 ? this.size : place, 0, [wellFormed(name), wellFormed(value)]);
    this.#onChange?.(this.toString());
  }

  delete(name: string, value?: string): void {
    const matches = matching(name, value);
    this.#pairs = this.#pairs.filter((pair) => !matches(pair));
    this.#onChange?.(this.toString());
  }

  sort(): void {
    this.#pairs.sort(byName);
    this.#onChange?.(this.toString());
  }

  entries(): IterableIterator<[string, string]> {
    return livePairs(() => this.#pairs);
  }

  override toString(): string {
    return this.#pairs.map((pair) => pair.map(encoded).join("=")).join("&");
  }
}
