/** What the author of a service sees. */
import type { Untyped } from "@lightcone/simulation/parts";
import type { Request, Response } from "./web/messages.ts";

/**
 * An instance of a global class, if the project has the types of Node or of browsers. Only those declare `import.meta.url`.
 * Cells must not ask `globalThis`: it includes their own variables, whose types would become circular.
 */
type Global<Name extends string, Otherwise> = "url" extends keyof ImportMeta
  ? typeof globalThis extends Record<Name, { prototype: infer Instance }>
    ? Instance
    : Otherwise
  : Otherwise;

type AnyResponse = Response | Global<"Response", never>;

/** Answers a request, like the `fetch` handler of a web server. */
export type Handler = (
  request: Request & Global<"Request", unknown>,
  context: ServiceContext,
) => AnyResponse | Promise<AnyResponse>;

/** Starts a node, also after a crash. Its variables are the node's memory. It returns a handler, unless the node only makes calls. */
export type Service = (context: ServiceContext) => Started | Promise<Started>;

type Started = Handler | { readonly fetch: Handler } | undefined | void;

type Reported = Readonly<Record<string, unknown>>;

/** What a service gets besides the globals. */
export type ServiceContext = {
  /** The name of this node, which is also its host name. */
  readonly self: string;
  /** The names of all other nodes. */
  readonly peers: readonly string[];
  readonly store: Store;
  /**
   * Adds facts to the node's state, where properties and scenes can read them. They are copied as JSON, and `undefined`
   * removes one. A crash erases them, unless they are `lasting`. A function gets the node's facts so far, so
   * `report(({ charges = 0 }) => ({ charges: charges + 1 }), { lasting: true })` counts across crashes.
   */
  report(
    this: void,
    facts: Reported | ((earlier: Record<string, Untyped>) => Reported),
    options?: { readonly lasting?: boolean },
  ): void;
  report(this: void, facts: Reported): void;
};

/**
 * A node's own store, which survives its crashes. Values are copied as JSON. Operations take effect in the order of
 * their calls. Each takes 1 ms, and also waits for earlier writes.
 */
export type Store = {
  get<Value = Untyped>(key: string): Promise<Value | undefined>;
  /** Resolves when the value is on disk. */
  set(key: string, value: unknown): Promise<void>;
  delete(key: string): Promise<void>;
  /** The sorted keys that begin with a prefix. */
  keys(prefix?: string): Promise<string[]>;
};

/** The state of a node, as properties and views see it: the facts that its service has reported so far, and two more fields. */
export type ServiceState<Facts = Record<string, Untyped>> = Partial<Facts> & {
  /** The receivers of its oldest open calls. */
  readonly waitsFor: readonly string[];
  /** The first `await` that the latest event resumed, such as "line 7 of front". */
  readonly resumedAt: string | null;
};
