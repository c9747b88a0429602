/**
 * A sensor can have any number of neighbors, and each has cars behind it. Does the question reach them all?
 */
import { defineProtocol, effects } from "lightcone/simulation";

type TreeCount = { type: "Count" };
type TreeSum = { type: "Sum"; cars: number };
type TreeState = {
  asker: string; // a neighbor, or the id of the client's request
  isRoot: boolean; // whether the client has asked this sensor
  missing: number; // how many neighbors have yet to answer
  sum: number;
};

function treeSensor(cars: number) {
  const { send, broadcast, reply } = effects<TreeCount | TreeSum>();

  function answerIfDone({ asker, isRoot, missing, sum }: TreeState) {
    if (missing > 0) return [];
    if (isRoot) return [reply(asker, sum)];
    return [send(asker, { type: "Sum", cars: sum })];
  }

  return defineProtocol<TreeState, TreeCount | TreeSum>({
    name: "sensor in a tree",
    init: () => [{ asker: "", isRoot: false, missing: 0, sum: cars }],
    onRequest(state, { id }, { neighbors }) {
      const missing = neighbors.length;
      const next = { ...state, asker: id, isRoot: true, missing };
      const questions = broadcast(neighbors, { type: "Count" });
      return [next, ...questions, ...answerIfDone(next)];
    },
    onMessage: {
      Count(state, message, { from, neighbors }) {
        const others = neighbors.filter((node) => node !== from).slice(0, 4);
        const next = { ...state, asker: from, missing: others.length };
        const onward = broadcast(others, { type: "Count" });
        return [next, ...onward, ...answerIfDone(next)];
      },
      Sum(state, message) {
        const sum = state.sum + message.cars;
        const next = { ...state, sum, missing: state.missing - 1 };
        return [next, ...answerIfDone(next)];
      },
    },
  });
}
