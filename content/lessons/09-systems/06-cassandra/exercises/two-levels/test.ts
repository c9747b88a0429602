import { judge } from "lightcone/checkers/judge";
import { cassandra, scripted } from "lightcone/protocols/cassandra";
import { crash, crashStop, drop, simulate } from "lightcone/simulation";

const _write = { f: "write", key: "list", value: "milk", consistency: levels.write };
const _read = { f: "read", key: "list", consistency: levels.read };

/** The replicas that the write does not wait for. It may not have reached them when it ends. */
const _late = ["B", "C"].slice(0, { ONE: 2, ALL: 0 }[levels.write as string] ?? 1);

judge({
  "each level is allowed for its kind of request": () => {
    const known = ["ONE", "QUORUM", "LOCAL_QUORUM", "ALL"];
    if (!known.includes(levels.write))
      return `A write cannot have the level ${levels.write}. Choose ${known.join(", ")}.`;
    return [...known, "SERIAL"].includes(levels.read) || `A read cannot have the level ${levels.read}.`;
  },

  "a read returns a write that was complete before the read began": () => {
    const { history } = simulate(cassandra(), {
      nodes: 3,
      model: near,
      workload: scripted([
        { client: "Ann", atMs: 10, at: "A", operation: _write },
        { client: "Bob", atMs: 100, at: "B", operation: _read },
      ]),
      faults: _late.map((replica) => drop("A", replica, { nth: 1 })),
      until: { timeMs: 200 },
    });
    const [last] = history.slice(-1);
    return last!.result === "milk" || `Ann's write is complete, but Bob reads ${String(last!.result)}.`;
  },

  "all requests are answered while one node is down": () => {
    // By then the others have noticed that C is down, and no longer send it requests.
    const { history } = simulate(cassandra({ gossipMs: 50 }), {
      nodes: 3,
      model: { ...near, failures: crashStop({ f: 1 }) },
      workload: scripted([
        { client: "Ann", atMs: 3000, at: "A", operation: _write },
        { client: "Bob", atMs: 3100, at: "B", operation: _read },
      ]),
      faults: [crash("C", { atMs: 5 })],
      until: { timeMs: 4500 },
    });
    const unserved = history
      .filter(({ kind }) => kind === "info" || kind === "fail")
      .map(({ client }) => client);
    return unserved.length === 0 || `${unserved.join(" and ")} could not be served while C was down.`;
  },
});
