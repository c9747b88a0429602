/**
 * A message may take any amount of time, so no timer proves that all answers are in. How else can a sensor know
 * that it has heard from everybody?
 */
import { defineProtocol, effects } from "lightcone/simulation";

type Message = { type: "Count" } | { type: "Sum"; cars: number };
type Asker = { request: string } | { node: string };
type State = { asker: Asker | null; missing: number; sum: number };

const { send, broadcast, reply, setTimer } = effects<Message, "give up">();

function sensor(cars: number) {
  function answerIfDone({ asker, missing, sum }: State) {
    if (asker === null || missing > 0) return [];
    if ("request" in asker) return [reply(asker.request, sum)];
    return [send(asker.node, { type: "Sum", cars: sum })];
  }

  function ask(asker: Asker, others: readonly string[]) {
    const next = { asker, missing: others.length, sum: cars };
    const questions = broadcast(others, { type: "Count" });
    return [next, ...questions, ...answerIfDone(next)] as const;
  }

  return defineProtocol<State, Message, "give up">({
    name: "sensor",
    init: () => [{ asker: null, missing: 0, sum: 0 }],
    onRequest(state, { id }, { neighbors }) {
      return [...ask({ request: id }, neighbors), setTimer("give up", { afterMs: 12 * 3_600_000 })];
    },
    onMessage: {
      Count(state, message, { from, neighbors }) {
        if (state.asker !== null) {
          return [state, send(from, { type: "Sum", cars: 0 })];
        }
        const others = neighbors.filter((node) => node !== from);
        return ask({ node: from }, others);
      },
      Sum(state, message) {
        const sum = state.sum + message.cars;
        const next = { ...state, sum, missing: state.missing - 1 };
        return [next, ...answerIfDone(next)];
      },
    },
    onTimer: {
      "give up"(state) {
        if (state.missing === 0) return [state];
        return [{ ...state, asker: null }, ...answerIfDone({ ...state, missing: 0 })];
      },
    },
  });
}
