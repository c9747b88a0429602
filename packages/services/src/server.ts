/** Starts a service, and lets its handler answer calls and the operations of clients. */
import type { Request as ClientRequest } from "@lightcone/simulation";
import { type HandlerError, kindOfOperation } from "@lightcone/simulation/parts";
import type { Answer, Call } from "./calls.ts";
import { countError, explained } from "./errors.ts";
import { createReport } from "./facts.ts";
import { adviceOnName, isAddressable, nodeAt } from "./hosts.ts";
import { hasTooLargeHeaders, methods } from "./http-limits.ts";
import { type Clients, type Incoming, locationOf, redirected } from "./operations.ts";
import { isBug, type Process, wordsOf } from "./process.ts";
import { behind } from "./stand-ins.ts";
import { adviceOnHandler, createContext, startService } from "./start.ts";
import type { Handler, ServiceContext } from "./types.ts";
import { AbortController, AbortSignal, releasedWordsOf } from "./web/abort.ts";
import { deferSignal, Request, Response } from "./web/messages.ts";
import type { SimulatedPromise } from "./web/promise.ts";
import { MOST_REDIRECTS } from "./web/redirects.ts";
import { URL } from "./web/url.ts";
import { contentOf, receivedRequest } from "./wire.ts";

export class Server {
  private readonly process: Process;
  private readonly clients: Clients;
  private readonly context: ServiceContext;
  private readonly started: SimulatedPromise<unknown>;
  /** The signals of unanswered calls, by the keys of the timers that abort them. */
  private readonly controllers = new Map<string, AbortController>();

  /** Must be called in a step of the process. */
  constructor(process: Process, clients: Clients) {
    this.process = process;
    this.clients = clients;
    this.context = createContext({
      self: process.name,
      peers: process.context.peers,
      store: process.disk.store,
      report: createReport(process.reports),
    });
    this.started = startService(process, this.context);
  }

  answer(call: Call, from: string): void {
    const { process } = this;
    const { connections } = process.run;
    if (connections?.accept(call) === false) return;
    const { id, request: line, body = null, headers = {} } = call;
    const [method = "", path = ""] = String(line).split(" ");
    const key = `by ${from} (call ${id})`;
    let isAnswered = false;
    const send = (response: Response) => {
      isAnswered = true;
      this.controllers.delete(key);
      const message: Answer = { type: "Answer", id, status: response.status, ...contentOf(response) };
      connections?.answer(call);
      process.effects.push({ type: "send", to: from, message });
    };
    const signal = () => {
      if (connections === null || isAnswered) return new AbortSignal();
      if (!connections.watch(call)) return AbortSignal.abort();
      if (!this.controllers.has(key)) this.controllers.set(key, new AbortController());
      return this.controllers.get(key)!.signal;
    };
    const status = this.findRefusal(call, method, path);
    if (status === null) this.handle({ path, method, headers, body }, send, signal);
    else send(new Response(null, { status }));
  }

  /** The status with which Node's server answers without asking the handler. It knows "PATCH", but not "patch". */
  private findRefusal(call: Call, method: string, path: string): number | null {
    if (this.process.platform === null) return method === method.toUpperCase() ? null : 400;
    if (!methods.includes(method)) return 400;
    return hasTooLargeHeaders(call, path) ? 431 : null;
  }

  /** A caller has given up or died. */
  abandon(key: string): void {
    this.controllers.get(key)?.abort();
    this.controllers.delete(key);
  }

  /** Clients know only one service, so its node follows redirects for them. A redirect out of the run is an answer. */
  perform(
    operation: ClientRequest,
    request = this.clients.requestOf(this.process, operation),
    redirects = 0,
  ): void {
    const { process } = this;
    if (!isAddressable(process.name)) process.fail(adviceOnName(process.name), null);
    const end = (response: Response) => {
      const { status, body } = response;
      if (status >= 400) process.run.noteErrorResponse(operation.id, status, body?.text ?? "");
      process.effects.push(...this.clients.outcomeOf(operation.id, response));
    };
    this.handle(request, (response) => {
      const location = locationOf(response);
      if (location === null) return end(response);
      if (redirects === MOST_REDIRECTS) process.fail(`the redirects of ${request.path} do not end.`, null);
      const { href, hostname, pathname, search } = new URL(location, `http://${process.name}${request.path}`);
      const next = redirected(request, response.status, pathname + search);
      const node = nodeAt(hostname, process.context.cluster);
      if (node === undefined) return end(response);
      if (node === process.name) return this.perform(operation, next, redirects + 1);
      // After a failed connection, the client gets no answer and tries again.
      const onward = new Request(href, next);
      void process.calls.make(() => onward).then(end, () => {});
    });
  }

  /** As in a web server, an error in the handler becomes the status 500. An error that means a bug ends the run. */
  private handle(
    { path, method, headers, body }: Incoming,
    send: (response: Response) => void,
    signal?: () => AbortSignal,
  ): void {
    const { process } = this;
    let request: ReturnType<typeof receivedRequest> | undefined;
    const noteEnd = (thrown: HandlerError | null): void => {
      const route = (request && process.routes.get(request)) ?? kindOfOperation({ method, path });
      process.run.noteRouteEnd(`“${route}” at ${process.name}`, thrown);
    };
    const respond = (result: unknown): void => {
      const response = behind(result);
      if (!(response instanceof Response))
        return process.fail(
          `the handler returned ${response === undefined ? "nothing" : "something other than a Response"} for ${method} ${path}. Return Response.json(value) or new Response(text).`,
        );
      if (response.type === "error")
        process.fail("a handler cannot return Response.error(). Return the status 500.");
      if (response.bodyUsed)
        process.fail(
          `the body of the response to ${method} ${path} has already been read or sent. Make a new Response for each request, or call clone() first.`,
        );
      // A fetched body cannot be passed on after the abort of its call.
      if (process.platform !== null && response.body?.signal?.aborted)
        return respondToError(response.body.signal.reason);
      if (response.body?.failure) return respondToError(response.body.failure);
      const { status } = response;
      if (status === 500 && process.loggedBug !== null) process.stop(process.loggedBug);
      if (status >= 400)
        process.run.count(
          "statuses",
          `${process.name} answered ${kindOfOperation({ method, path })} with ${status}`,
        );
      send(response);
    };
    const respondToError = (error: unknown): void => {
      if (isBug(error)) process.stop(error);
      process.loggedBug = null;
      countError(process, "threw", error);
      if (error instanceof Response) {
        const operation = kindOfOperation({ method, path });
        process.run.warn({
          message: `The service "${process.name}" throws a Response for ${operation}, and so answers with the status 500.`,
          hint: "Return the Response instead of throwing it.",
          operation,
        });
      }
      const message = wordsOf(error);
      const place = process.throwSites.get(error) ?? { site: process.site, isAwaited: false };
      const thrown = { node: process.name, message: explained(error), ...place, error };
      process.run.keepError(thrown);
      noteEnd(thrown);
      const released = process.platform === null ? releasedWordsOf(error) : undefined;
      respond(new Response(released ?? message, { status: 500 }));
    };
    void this.started
      .then((started) => {
        request = receivedRequest(
          body === null ? { headers } : { headers, body },
          method,
          `http://${process.name}${path}`,
        );
        if (signal !== undefined) deferSignal(request, signal);
        return this.handlerIn(started)(request as Parameters<Handler>[0], this.context);
      })
      .then((result) => {
        noteEnd(null);
        respond(result);
      }, respondToError);
  }

  private handlerIn(started: unknown): Handler {
    if (typeof started === "function") return started as Handler;
    const { fetch } = Object(started) as { fetch?: Handler };
    if (typeof fetch === "function") return fetch.bind(started);
    if (behind(started) instanceof Response)
      this.process.fail(`the service has returned a Response instead of a handler. ${adviceOnHandler}`, null);
    return this.process.fail(
      "a request has arrived, but the service has returned no handler. End it with: return async (request) => Response.json(…).",
    );
  }
}
