import {
  defineDrill,
  type DrillCase,
  type DrillRandom,
  field,
  labeledBox,
  type Shape,
  sketch,
} from "lightcone/checkers/drill";

/** A row of nodes, and perhaps two quorums that are as far apart as they can be. */
function row(nodes: number, quorums: number[] = []) {
  const gap = Math.min(36, Math.floor(316 / nodes));
  const shapes = Array.from({ length: nodes }, (_, place): Shape => ({
    kind: "circle",
    x: 2 + gap * (place + 0.5),
    y: 18,
    radius: gap / 2 - 2,
    tone: 0,
    fill: "light",
  }));
  quorums.forEach((size, place) => {
    const x = 2 + gap * (place === 0 ? size / 2 : nodes - size / 2);
    shapes.push(...labeledBox(`${size}`, { x, y: 54 + 32 * place, width: gap * size, tone: place + 1 }));
  });
  const ends = quorums.map((size, place) => ` A quorum has the ${place === 0 ? "first" : "last"} ${size}.`);
  return sketch({
    description: `There are ${nodes} nodes.${ends.join("")}`,
    wide: { width: 4 + gap * nodes, height: 38 + 32 * quorums.length, shapes },
  });
}

const isCount = (number: number) => Number.isInteger(number) && number > 0;

const some = (count: number, noun: string) =>
  count === 0 ? [] : [`${count} ${noun}${count === 1 ? "" : "s"}`];

const rules =
  "Messages may be late. A quorum must be able to answer while all faulty nodes are silent, " +
  "and any two quorums must share a node that doesn't lie.";

function overlap(nodes: number, size: number, liars: number): string {
  const shared = 2 * size - nodes;
  const quorums = `Among ${nodes} nodes, two quorums of ${size}`;
  if (shared <= 0) return `${quorums} may have no node in common.`;
  return `${quorums} may share as few as ${shared}. That is too few if ${liars} may lie.`;
}

function quorumField(nodes: number, faulty: number, liars: number) {
  const answering = nodes - faulty;
  return field.number({
    label: "Quorum size",
    key: answering,
    accepts: (size) => isCount(size) && size <= answering && 2 * size - nodes > liars,
    explain(size) {
      if (!isCount(size)) return "A quorum has a whole number of nodes, and at least one.";
      if (size > answering)
        return `With ${faulty} of ${nodes} nodes silent, you would wait forever for ${size} answers.`;
      return { text: overlap(nodes, size, liars), picture: row(nodes, [size, size]) };
    },
  });
}

function fewestNodes(random: DrillRandom): DrillCase {
  const liars = random.integer(0, 3);
  const crashes = random.integer(liars === 0 ? 2 : 0, 5 - liars);
  const faulty = crashes + liars;
  const nodes = 2 * faulty + liars + 1;
  const size = nodes - faulty;
  const faults = [...some(crashes, "crashed node"), ...some(liars, "lying node")];
  return {
    question:
      `Your cluster must tolerate ${faults.join(" plus ")}. ` +
      `How many nodes do you need at least, and how large is a quorum then?\n${rules}`,
    fields: {
      nodes: field.number({
        label: "Nodes",
        key: nodes,
        explain(given) {
          if (!isCount(given - faulty))
            return `You need a whole number of nodes, and more than the ${faulty} that may fail.`;
          if (given > nodes)
            return `${given} nodes work, but so do fewer. A crash costs two nodes, and only a liar costs three.`;
          return `You could wait for only ${given - faulty}. ${overlap(given, given - faulty, liars)}`;
        },
      }),
      quorum: quorumField(nodes, faulty, liars),
    },
    worked: {
      text:
        `You can wait for n − ${faulty} nodes. Two such quorums share n − ${2 * faulty}, which must be more than ${liars}, ` +
        `the number of liars. So n = ${nodes}, with quorums of ${size}.`,
      picture: row(nodes, [size, size]),
    },
  };
}

function mostFaults(random: DrillRandom): DrillCase {
  const nodes = random.integer(4, 15);
  const failure = random.pick(["crash, but never lie", "may lie", "may lie, but can't forge signatures"]);
  const mayLie = failure.startsWith("may lie");
  const factor = mayLie ? 3 : 2;
  const faulty = Math.floor((nodes - 1) / factor);
  const liars = mayLie ? faulty : 0;
  const least = Math.floor((nodes + liars) / 2) + 1;
  const threshold = mayLie
    ? "Liars require n ≥ 3f + 1, even with signatures."
    : "Crashes require n ≥ 2f + 1.";
  return {
    question:
      `You have ${nodes} nodes. Faulty ones ${failure}. How many faulty nodes can you tolerate at most? ` +
      `Give a quorum size that works for that many.\n${rules}`,
    picture: row(nodes),
    fields: {
      faulty: field.number({
        label: "Faulty nodes",
        key: faulty,
        explain: (given) =>
          isCount(given)
            ? `${threshold} For f = ${given}, that is ${factor * given + 1} nodes. Your ${nodes} ${given > faulty ? "are too few" : "tolerate more"}.`
            : `${threshold} Find the largest whole f for n = ${nodes}.`,
      }),
      quorum: quorumField(nodes, faulty, liars),
    },
    worked: {
      text:
        `${threshold} So f = ${faulty}, and you can wait for at most ${nodes - faulty} nodes. ` +
        `For two quorums to share ${liars + 1}, each needs at least ${least}.`,
      picture: row(nodes, [least, least]),
    },
  };
}

function twoSizes(random: DrillRandom): DrillCase {
  const nodes = random.integer(5, 11);
  const downForWrites = random.integer(1, nodes - 3);
  const downForReads = nodes - downForWrites - random.integer(1, 2);
  const mostWritten = nodes - downForWrites;
  const mostRead = nodes - downForReads;
  const write = field.number({ label: "Write quorum", key: mostWritten });
  const read = field.number({ label: "Read quorum", key: mostRead });
  return {
    question:
      `You have ${nodes} nodes, which never lie. Writes must work with ${downForWrites} of them down, and reads with ` +
      `${downForReads} down. Choose sizes so that every read quorum shares a node with every write quorum.`,
    picture: row(nodes),
    fields: { write, read },
    judge(answerTo) {
      const w = answerTo(write);
      const r = answerTo(read);
      if (!isCount(w) || !isCount(r)) return "A quorum has a whole number of nodes, and at least one.";
      if (w > mostWritten)
        return `With ${downForWrites} down, a write gets only ${mostWritten} answers, not ${w}.`;
      if (r > mostRead) return `With ${downForReads} down, a read gets only ${mostRead} answers, not ${r}.`;
      if (w + r > nodes) return true;
      return {
        text: `${w} + ${r} is not more than ${nodes}, so a read can miss a write.`,
        picture: row(nodes, [w, r]),
      };
    },
    worked: {
      text:
        `A write can wait for at most ${mostWritten} nodes, and a read for at most ${mostRead}. ` +
        `Within these limits, any sizes work that add up to more than ${nodes}.`,
      picture: row(nodes, [mostWritten, mostRead]),
    },
  };
}

export default defineDrill((random) => random.pick([fewestNodes, mostFaults, twoSizes])(random));
