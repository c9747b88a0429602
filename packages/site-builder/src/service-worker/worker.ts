/** The global object of a service worker. TypeScript's own types for it cannot be used together with those of the DOM. */

export type Tab = { readonly id: string; readonly url: string; readonly frameType: string };

export type LongEvent = { waitUntil(work: Promise<unknown>): void };

export type FetchEvent = LongEvent & {
  readonly request: Request;
  readonly clientId: string;
  readonly resultingClientId: string;
  respondWith(response: Promise<Response>): void;
};

type Events = {
  readonly install: LongEvent;
  readonly fetch: FetchEvent;
  readonly message: LongEvent & {
    readonly data: unknown;
    readonly source: Tab;
    readonly ports: readonly MessagePort[];
  };
};

export const worker = globalThis as unknown as {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: {
    claim(): Promise<void>;
    matchAll(options: { includeUncontrolled: true }): Promise<readonly Tab[]>;
  };
  skipWaiting(): Promise<void>;
  addEventListener<Type extends keyof Events>(type: Type, hear: (event: Events[Type]) => void): void;
};

/** The address of the course's home page. */
export const home = worker.registration.scope;

/** The path of an address below the home page, without its query; null for any other address. */
export function pathOf(address: string): string | null {
  const { origin, pathname } = new URL(address, home);
  const plain = origin + pathname;
  return plain.startsWith(home) ? plain.slice(home.length) : null;
}

/** A page has one path, although hosts also serve it as `index.html`. */
export const pagePathOf = (address: string): string | null =>
  pathOf(address)?.replace(/(^|\/)index\.html$/, "$1") ?? null;
