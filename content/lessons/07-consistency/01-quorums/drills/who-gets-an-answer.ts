import { defineDrill, type DrillRandom, field, listed, networkSketch } from "lightcone/checkers/drill";
import { abd, standardRules } from "lightcone/protocols/abd";
import { crash, crashStop, drop, scripted, simulate, steady } from "lightcone/simulation";

type Network = { nodes: string[]; links: [string, string][]; crashed: string[] };
type Request = { f: "read" | "write"; needed: number; isAbd: boolean };

/** Two sides. In a partial partition, a link still joins them, or one within a side is broken too. */
function networkOf(random: DrillRandom): Network {
  const nodes = [..."ABCDEF"].slice(0, random.pick([4, 5, 5, 5, 6]));
  const start = random.integer(0, nodes.length - 1);
  const side = [...nodes, ...nodes].slice(start, start + random.pick([1, 2, 2, 3]));
  const pairs = nodes.flatMap((one, place) =>
    nodes.slice(place + 1).map((other): [string, string] => [one, other]),
  );
  const exceptions = random.shuffle(pairs).slice(0, random.integer(0, 2));
  const isWithinSide = ([one, other]: [string, string]) => side.includes(one) === side.includes(other);
  const links = pairs.filter((pair) => isWithinSide(pair) !== exceptions.includes(pair));
  return { nodes, links, crashed: random.chance(0.3) ? [random.pick(nodes)] : [] };
}

const areLinked = ({ links }: Network, one: string, other: string) =>
  one === other || links.some((link) => link.includes(one) && link.includes(other));

function heardBy(network: Network, node: string): string[] {
  const running = network.nodes.filter((each) => !network.crashed.includes(each));
  return running.includes(node) ? running.filter((other) => areLinked(network, node, other)) : [];
}

function count(network: Network, node: string): string {
  const heard = heardBy(network, node);
  if (heard.length === 0) return `${node} has crashed.`;
  if (heard.length === 1) return `${node} hears only from itself.`;
  return `${node} hears from ${heard.length} nodes: ${listed(["itself", ...heard.filter((each) => each !== node)])}.`;
}

/** Ann sends the request to one node. A single phase of ABD serves as the store with W and R. */
function runAt(network: Network, at: string, { f, needed, isAbd }: Request) {
  const { nodes, crashed } = network;
  const store = abd(isAbd ? {} : { writer: at, writesBack: false }, {
    ...standardRules,
    isEnough: (answered) => answered.length >= needed,
  });
  // Only this node's links carry messages, and it sends at most two over each.
  const losses = nodes
    .filter((other) => !areLinked(network, at, other))
    .flatMap((other) => [1, 2].map((nth) => drop(at, other, { nth })));
  return simulate(
    { ...store, name: "register" },
    {
      nodes,
      model: steady({ latencyMs: 10, loss: 0, failures: crashStop({ f: 1 }) }),
      faults: [...losses, ...crashed.map((node) => crash(node, { atMs: 1 }))],
      workload: scripted([{ client: "Ann", at, operation: f === "read" ? { f } : { f, value: 1 }, atMs: 5 }]),
      until: { timeMs: 70 },
    },
  ).drawn({
    as: "space-time",
    view: () => ({}),
    label: ({ type }) => (type === "Request" ? f : type === "Reply" ? "answer" : type),
  });
}

function fieldFor(network: Network, request: Request) {
  const { nodes } = network;
  const key = nodes.filter((node) => heardBy(network, node).length >= request.needed);
  return field.choices({
    label: `Nodes that answer a ${request.f}`,
    options: nodes,
    key,
    explain(given) {
      const node = nodes.find((each) => given.includes(each) !== key.includes(each))!;
      return {
        text:
          `${count(network, node)} The ${request.f} needs ${request.needed} of all ${nodes.length}. ` +
          `In this run, Ann asks ${node} and gets ${key.includes(node) ? "an" : "no"} answer.`,
        picture: runAt(network, node, request),
      };
    },
  });
}

export default defineDrill((random) => {
  const network = networkOf(random);
  const { length } = network.nodes;
  const majority = Math.floor(length / 2) + 1;
  const isAbd = random.chance(0.5);
  const w = random.integer(3, Math.min(4, length - 1));
  const r = random.integer(2, w - 1);
  const requests: Request[] = isAbd
    ? [{ f: random.pick(["read", "write"]), needed: majority, isAbd }]
    : [
        { f: "write", needed: w, isAbd },
        { f: "read", needed: r, isAbd },
      ];
  const rule = isAbd
    ? `These ${length} nodes run ABD, which waits for majorities.`
    : `These ${length} nodes each keep a copy. A write waits for W = ${w} of them, and a read for R = ${r}.`;
  return {
    question:
      `${rule} Only the links in the picture work. A node counts itself, asks the others directly, and never ` +
      "passes on their messages. Clients can reach every node. Where do they get an answer?",
    picture: networkSketch(network),
    fields: Object.fromEntries(requests.map((request) => [request.f, fieldFor(network, request)])),
    worked:
      `${requests.map(({ f, needed }) => `A ${f} needs ${needed} of all ${length} nodes.`).join(" ")}\n` +
      network.nodes.map((node) => count(network, node)).join("\n"),
  };
});
