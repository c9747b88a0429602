/**
 * The profile call: a front end builds pages from the answers of several services. It combines servers with queues,
 * deadlines that travel with the calls, fallbacks, retries with backoff and a budget, hedged and tied requests (Dean &
 * Barroso, "The tail at scale", CACM 56(2), 2013), adaptive throttling (Beyer et al., "Site Reliability Engineering",
 * 2016, ch. 21), a circuit breaker (Nygard, "Release It!", 2007), and keys that make calls idempotent.
 * Left out: servers that call others, and keys that expire. A server never interrupts a call that it has started.
 * By default servers have no disks, and deadlines are points in time, so clocks must agree. The options `hasDisks` and
 * `carriesRemainingTime` change that.
 */
import { type Context, defineProtocol } from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { benignFaults } from "../shared/assumptions.ts";
import { frontOf, type FrontRules, placeOf, soundFront } from "./front.ts";
import type { Message, Server, State, Timer } from "./messages.ts";
import { profileCallOptions } from "./option-rules.ts";
import { type Options, shop, type Work } from "./options.ts";
import { propertiesOf } from "./properties.ts";
import { withRemainingTime } from "./remaining-time.ts";
import { idleServer, serverOf, type ServerRules, soundServer } from "./server.ts";

/** Rules that mutants break. */
export type Rules = FrontRules & ServerRules;
export const soundRules: Rules = { ...soundFront, ...soundServer };

/**
 * The front end and its services as a protocol. `underLoad` makes the options for a run.
 *
 * @example
 * simulate(profileCall(), underLoad({}, { pages: 1, everyMs: 100, seed: 1 }));
 */
export const profileCall = (changed: Partial<Options> = {}, rules: Rules = soundRules) => {
  checkRules("profileCall", rules, soundRules);
  const options: Options = { ...shop, ...checkedOptions("profileCall", changed, profileCallOptions) };
  const front = frontOf(options, rules);
  const server = serverOf(options, rules);

  const protocol = defineProtocol<State, Message, Timer>({
    name: `profile call (${options.order})`,
    view: (state) =>
      state.kind === "front"
        ? {
            role: Object.keys(state.pages).length > 0 ? "waiting" : null,
            "pages built": state.ended.whole + state.ended.partial,
          }
        : {
            role: state.serving && "working",
            queue: state.queue.length > 0 ? { queue: state.queue.map(({ key }) => key) } : undefined,
          },
    label: (message) => (message.type === "Answer" && !message.isOk ? "Error" : message.type),
    assumes: benignFaults,

    init: ({ self, cluster }) => [self === cluster[0] ? front.init() : idleServer],

    onRequest: (state, { id }, context) =>
      state.kind === "front" ? front.request(state, id, context) : [state],

    onMessage: {
      Call: (state, call, context) => (state.kind === "server" ? server.call(state, call, context) : [state]),
      Cancel: (state, { key }) => (state.kind === "server" ? server.cancel(state, key) : [state]),
      Answer: (state, { key, nth, isOk }) =>
        state.kind === "front" ? front.answer(state, placeOf(key), nth, isOk) : [state],
    },

    onTimer: {
      deadline: (state, { key }) => (state.kind === "front" ? front.deadline(state, key) : [state]),
      timeout: (state, { key }) => (state.kind === "front" ? front.timeout(state, placeOf(key)) : [state]),
      retry: (state, { key }) => (state.kind === "front" ? front.retry(state, placeOf(key)) : [state]),
      hedge: (state, { key }) => (state.kind === "front" ? front.hedge(state, placeOf(key)) : [state]),
      cool: (state, { key }) => (state.kind === "front" ? front.cool(state, key) : [state]),
      work: (state, context) => (state.kind === "server" ? server.done(state, context) : [state]),
    },

    onChoice: {
      work: (state, work: Work) => (state.kind === "server" ? server.work(state, work) : [state]),
      backoff: (state, wait: Parameters<typeof front.rest>[1]) =>
        state.kind === "front" ? front.rest(state, wait) : [state],
      throttle: (state, decision: Parameters<typeof front.throttle>[1]) =>
        state.kind === "front" ? front.throttle(state, decision) : [state],
    },

    ...(options.hasDisks
      ? {
          durable: (state: State) => (state.kind === "server" ? state.effects : {}),
          onRestart: (effects: Server["effects"], { self, cluster }: Context) =>
            [self === cluster[0] ? front.init() : { ...idleServer, effects }] as const,
        }
      : {}),

    ...propertiesOf(options),
  });
  return options.carriesRemainingTime ? withRemainingTime(protocol) : protocol;
};
