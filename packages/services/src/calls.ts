/** The calls that one node makes, as messages. A call that gets no answer waits until its signal aborts it or its connection ends. */
import { didYouMean } from "@lightcone/base";
import type { ConnectionEnd } from "@lightcone/simulation/parts";
import type { Process } from "./process.ts";
import { runningIfAny } from "./running.ts";
import { Headers } from "./web/headers.ts";
import { type Request, Response, textIn } from "./web/messages.ts";
import { SimulatedPromise } from "./web/promise.ts";
import { URL } from "./web/url.ts";

type Content = { readonly body?: string; readonly headers?: Readonly<Record<string, string>> };

/** `request` is the method and the path, such as "GET /users/7". */
export type Call = Content & { readonly type: "Call"; readonly id: number; readonly request: string };
export type Answer = Content & { readonly type: "Answer"; readonly id: number; readonly status: number };

/** The body and the headers of a message, without those that are empty. */
export function contentOf(message: Request | Response): Content {
  const body = textIn(message);
  const headers = [...message.headers];
  const content: { body?: string; headers?: Record<string, string> } = {};
  if (body !== null) content.body = body;
  if (headers.length > 0) content.headers = Object.fromEntries(headers);
  return content;
}

/** What `fetch` returns. Without its `await`, `response.ok` would be undefined, and the call would only seem to fail. */
class PendingResponse extends SimulatedPromise<Response> {
  static {
    for (const name of ["ok", "status", "headers", "json", "text"])
      Object.defineProperty(this.prototype, name, {
        get: () =>
          runningIfAny()?.fail(
            `fetch returns a promise, which has no \`${name}\`. Write \`await fetch(…)\`.`,
            null,
          ),
        // Packages may add their own.
        set(this: object, value: unknown) {
          Object.defineProperty(this, name, { value, writable: true, configurable: true });
        },
      });
  }
}

const MOST_LISTED = 3;

/** The causes that Node's `fetch` gives. */
export const connectionErrors: Readonly<Record<ConnectionEnd, object>> = {
  refused: { code: "ECONNREFUSED", message: "connect ECONNREFUSED", syscall: "connect" },
  reset: { code: "ECONNRESET", message: "read ECONNRESET", syscall: "read" },
  closed: { code: "UND_ERR_SOCKET", message: "other side closed", name: "SocketError" },
};

type OpenCall = {
  readonly to: string;
  readonly end: (answer: Answer) => void;
  readonly fail: (error: unknown) => void;
};

export class Calls {
  private readonly process: Process;
  private readonly open = new Map<number, OpenCall>();
  private lastId: number;

  constructor(process: Process, lastId: number) {
    this.process = process;
    this.lastId = lastId;
  }

  /** The receivers of the oldest open calls. */
  get receivers(): string[] {
    const receivers: string[] = [];
    for (const { to } of this.open.values()) if (receivers.push(to) === MOST_LISTED) break;
    return receivers;
  }

  make(request: Request): SimulatedPromise<Response> {
    const { hostname, pathname, search } = new URL(request.url);
    const to = this.nodeAt(hostname);
    const { signal } = request;
    return new PendingResponse((resolve, reject) => {
      signal.throwIfAborted();
      const id = ++this.lastId;
      const { run } = this.process;
      const line = `${request.method} ${pathname}${search}`;
      const message: Call = { type: "Call", id, request: line, ...contentOf(request) };
      const close = () => {
        this.open.delete(id);
        run.connections?.forget(message);
        signal.removeEventListener("abort", abort);
      };
      const fail = (error: unknown) => {
        close();
        reject(error);
      };
      const abort = () => {
        run.tell(`gave up on “${line.slice(0, 60)}” to ${to}`);
        fail(signal.reason);
      };
      const end = ({ body, status, headers }: Answer) => {
        close();
        resolve(new Response(body ?? null, { status, headers: new Headers(headers) }));
      };
      signal.addEventListener("abort", abort);
      this.open.set(id, { to, end, fail });
      run.connections?.open(message, to);
      this.process.effects.push({ type: "send", to, message });
    });
  }

  /** A late or repeated answer changes nothing. */
  receive(answer: Answer): void {
    this.open.get(answer.id)?.end(answer);
  }

  /** `key` is that of the kernel's timer, such as "by bank (call 7)". */
  disconnect(how: ConnectionEnd, key: string): void {
    const id = Number(/(\d+)\)$/.exec(key)![1]);
    const cause = Object.assign(new Error(), connectionErrors[how]);
    this.open.get(id)?.fail(new TypeError("fetch failed", { cause }));
  }

  private nodeAt(hostname: string): string {
    const { cluster } = this.process.context;
    const node = cluster.find((name) => name.toLowerCase() === hostname);
    if (node !== undefined) return node;
    const advice = didYouMean(hostname, cluster) ?? `use one of ${cluster.join(", ")}.`;
    return this.process.fail(
      `fetch reaches only the nodes of the run, and there is no "${hostname}": ${advice}`,
    );
  }
}
