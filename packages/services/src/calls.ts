/**
 * The calls that one node makes, as messages. A call that gets no answer waits until its signal aborts it or its connection ends,
 * and in a loaded module at most as long as in Node.
 */
import { didYouMean } from "@lightcone/base";
import type { ConnectionEnd } from "@lightcone/simulation/parts";
import {
  connectionErrors,
  failureWith,
  fetchFailed,
  HEADERS_TIMEOUT_MS,
  headersTimeout,
  lengthMismatch,
} from "./call-errors.ts";
import { nodeAt } from "./hosts.ts";
import { findReceiveError, findSendError } from "./http-limits.ts";
import { requireAwaited } from "./missing-await.ts";
import type { Process } from "./process.ts";
import { runningIfAny, unsupported } from "./running.ts";
import { isStreamed, Request, type Response, textIn, urlIn } from "./web/messages.ts";
import { SimulatedPromise } from "./web/promise.ts";
import { redirected } from "./web/redirects.ts";
import { defineHidden } from "./web/tags.ts";
import { type Content, contentOf, receivedResponse } from "./wire.ts";

/** `request` is the method and the path, such as "GET /users/7". */
export type Call = Content & { readonly type: "Call"; readonly id: number; readonly request: string };
export type Answer = Content & { readonly type: "Answer"; readonly id: number; readonly status: number };

/** What `fetch` returns. Without its `await`, `response.ok` would be undefined, and the call would only seem to fail. */
class PendingResponse extends SimulatedPromise<Response> {
  static {
    // A subclass would take two more rounds of promise jobs in each `await`.
    defineHidden(this.prototype, "constructor", SimulatedPromise);
    for (const name of ["ok", "status", "headers", "json", "text"])
      Object.defineProperty(this.prototype, name, {
        get: () =>
          runningIfAny()?.fail(
            `fetch returns a promise, which has no \`${name}\`. Write \`await fetch(…)\`.`,
            null,
          ),
        // Packages may add their own.
        set(this: object, value: unknown) {
          defineHidden(this, name, value);
        },
      });
  }
}

const MOST_LISTED = 3;

type Resolvers = {
  readonly resolve: (response: Response) => void;
  readonly reject: (error: unknown) => void;
};

type OpenCall = {
  readonly to: string;
  readonly end: (answer: Answer) => void;
  readonly disconnect: (how: ConnectionEnd) => void;
};

/** Throws the cause if the call fails: with `redirect: "error"`, Node has kept no copy of the body. */
function repeated(request: Request): Request {
  const body = textIn(request);
  if (body && request.redirect === "error") throw Object.assign(new Error(), lengthMismatch);
  return new Request(request, { method: request.method, body });
}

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

  make(requestOf: () => Request): SimulatedPromise<Response> {
    const { process } = this;
    return new PendingResponse((resolve, rejectNow) => {
      // Node passes an error through a second promise, so an aborted call loses a race with a listener of its signal.
      const reject =
        process.platform === null ? rejectNow : (error: unknown) => process.enqueue(() => rejectNow(error));
      try {
        this.send(requestOf(), 0, { resolve, reject });
      } catch (error) {
        reject(error);
      }
    });
  }

  private send(request: Request, redirects: number, { resolve, reject }: Resolvers, isRepeat = false): void {
    const { protocol, hostname, pathname, search } = urlIn(request);
    if (protocol === "data:" || protocol === "blob:")
      unsupported(`fetch with a ${protocol} URL`, "Use new Response(text).");
    if (protocol !== "http:" && protocol !== "https:")
      return reject(fetchFailed(new Error("unknown scheme")));
    requireAwaited(pathname + search, "the URL");
    const to = this.nodeAt(hostname);
    const { signal } = request;
    const { run, site, answerLine, timers, platform, effects } = this.process;
    if (signal.aborted) run.noteAbortedCall(to, site);
    signal.throwIfAborted();
    const content = contentOf(request);
    const sendError = platform && findSendError(request, content);
    if (sendError !== null) return reject(sendError);
    // A correct length is left out of the content.
    if (content.body && content.headers?.["content-length"] !== undefined)
      return reject(fetchFailed(new Error(lengthMismatch.message)));
    const id = ++this.lastId;
    const line = `${request.method} ${pathname}${search}`;
    const message: Call = { type: "Call", id, request: line, ...content };
    const sending = { type: "send", to, message } as const;
    const giveUp = (error: unknown) => {
      run.tell(`gave up on “${line.slice(0, 60)}” to ${to}`);
      run.connections?.abandon(message);
      fail(error);
    };
    const hasLimit = platform !== null && !run.surroundings.lacksFetchLimit;
    const limit = hasLimit
      ? timers.start("fetch", HEADERS_TIMEOUT_MS, () => giveUp(failureWith(headersTimeout)))
      : null;
    const noteEnd = platform && run.noteOpenCall({ request: line, to, site });
    const close = () => {
      this.open.delete(id);
      noteEnd?.();
      if (limit !== null) timers.remove(limit);
      run.connections?.forget(message);
      signal.removeEventListener("abort", abort);
    };
    const fail = (error: unknown) => {
      close();
      reject(error);
    };
    const abort = () => {
      if (this.process.effects !== effects) return giveUp(signal.reason);
      // Node writes a request only after the promise jobs of the event that has made it.
      effects.splice(effects.lastIndexOf(sending), 1);
      run.noteAbortedCall(to, site);
      fail(signal.reason);
    };
    const disconnect = (how: ConnectionEnd) => fail(failureWith(connectionErrors[how](urlIn(request))));
    const end = (answer: Answer) => {
      close();
      const receiveError = platform && findReceiveError(answer);
      if (receiveError !== null) return reject(receiveError);
      try {
        // After the status 421, Node repeats any request once, even a POST.
        if (platform !== null && answer.status === 421 && !isRepeat && !isStreamed(request))
          return this.send(repeated(request), redirects, { resolve, reject }, true);
        const next = redirected(request, answer.status, answer.headers?.["location"], redirects);
        if (next !== null) return this.send(next, redirects + 1, { resolve, reject });
      } catch (cause) {
        return reject(fetchFailed(cause));
      }
      resolve(receivedResponse(answer, request, redirects > 0));
    };
    signal.addEventListener("abort", abort);
    this.open.set(id, { to, end, disconnect });
    run.connections?.open(message, to);
    if (answerLine !== null) run.noteAnswerCall(answerLine, line);
    effects.push(sending);
  }

  /** A late or repeated answer changes nothing. */
  receive(answer: Answer): void {
    this.open.get(answer.id)?.end(answer);
  }

  /** `key` is that of the kernel's timer, such as "by bank (call 7)". */
  disconnect(how: ConnectionEnd, key: string): void {
    const id = Number(/(\d+)\)$/.exec(key)![1]);
    this.open.get(id)?.disconnect(how);
  }

  private nodeAt(hostname: string): string {
    const { cluster } = this.process.context;
    const node = nodeAt(hostname, cluster);
    if (node !== undefined) return node;
    // Another number is another machine, and not a misspelling.
    const stemOf = (name: string) => name.toLowerCase().replace(/\d+$/, "#");
    const advice = cluster.some((name) => stemOf(name) === stemOf(hostname))
      ? "the hosts of this run have other numbers. Look the host up instead of writing its name into the code."
      : (didYouMean(hostname, cluster) ?? `use one of ${cluster.join(", ")}.`);
    // A cell finds the line of the call in the stack. The place that ran last may be one of its arguments.
    const site = this.process.platform === null ? null : this.process.site;
    return this.process.fail(
      `fetch reaches only the nodes of the run, and there is no "${hostname}": ${advice}`,
      site,
    );
  }
}
