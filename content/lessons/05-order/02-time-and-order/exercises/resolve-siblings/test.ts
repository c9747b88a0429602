import { fails, judge, overInputs, type Picker } from "lightcone/checkers/judge";
import { isWithin, merged, type Vector } from "lightcone/protocols/logical-clocks";

const _replicas = ["A", "B", "C", "D"];
const _conflicts: Vector[][] = [
  [{ A: 1 }, { B: 1 }],
  [
    { A: 3, B: 1 },
    { A: 2, B: 2 },
  ],
  [
    { A: 1, C: 4 },
    { A: 2, B: 1, C: 1 },
    { B: 3, C: 2 },
  ],
  [{ A: 2, B: 5 }],
  [],
  [
    { A: 9, B: 10 },
    { A: 10, B: 9 },
  ],
  [{ A: 100 }, { A: 99, B: 1 }, { C: 20 }, { C: 3, D: 1 }],
];

/** JSON would turn NaN and Infinity into null. */
const _written = (vector: Vector) =>
  `{ ${Object.entries(vector)
    .map(([name, count]) => `${name}: ${typeof count === "number" ? count : JSON.stringify(count)}`)
    .join(", ")} }`;

const _cases = _conflicts.flatMap((vectors) =>
  _replicas.map((replica) => {
    const siblings = vectors.map((vector, i) => ({ place: ["Oslo", "Rome", "Bern", "Oslo"][i]!, vector }));
    const version = resolve(siblings, replica, "Riga");
    const seen = vectors.reduce(merged, {});
    const versions = siblings.map(({ place, vector }) => `${place} ${_written(vector)}`).join(" and ");
    const text = `A user at ${replica} sees ${versions || "no version"}, and your new vector is ${version.vector && _written(version.vector)}.`;
    return { siblings, replica, version, seen, text };
  }),
);

/** Each sibling is the latest edit of another replica, so none of them includes the others. */
function _anyConflict(pick: Picker) {
  const names = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"].slice(0, pick.integer(1, 26));
  const seen: Vector = Object.fromEntries(names.map((name) => [name, pick.integer(1, 1_000_000)]));
  const authors = pick.shuffled(names).slice(0, pick.integer(1, names.length));
  const siblings = authors.map((author) => {
    const counts = names.map((name) => {
      const isUnseen = name !== author && authors.includes(name);
      return [name, isUnseen ? pick.integer(0, seen[name]! - 1) : seen[name]!] as const;
    });
    const vector = Object.fromEntries(counts.filter(([, count]) => count > 0));
    return { place: pick.oneOf(["Oslo", "Rome", "Bern"]), vector };
  });
  const replica = pick.oneOf(names);

  const chosen = pick.oneOf(["Riga", "Oslo", "Rome", "Bern"]);
  const changesNothing = siblings.length === 1 && siblings[0]!.place === chosen;
  function check({ place, vector }: Version) {
    if (place !== chosen) return `The user chose ${chosen}.`;
    const left = siblings.find((sibling) => !isWithin(sibling.vector, vector));
    if (left) return `It leaves out the sibling ${_written(left.vector)}.`;
    const other = names.find((name) => name !== replica && vector[name]! > seen[name]!);
    if (other) return `That would wipe out the next edit at ${other}, which the user has not seen.`;
    return (
      changesNothing || !isWithin(vector, seen) || "None of its counters goes beyond what the user has seen."
    );
  }
  return { args: [siblings, replica, chosen] as [Version[], string, string], check };
}

judge({
  "the new version includes every sibling": () => {
    const wrong = _cases.find(({ seen, version }) => !isWithin(seen, version.vector));
    return !wrong || `${wrong.text} It leaves out an edit that the user has seen.`;
  },

  "an edit that another replica makes in the meantime survives": () => {
    for (const { replica, version, seen, text } of _cases)
      for (const other of _replicas.filter((name) => name !== replica)) {
        const vector = { ...seen, [other]: (seen[other] ?? 0) + 1 };
        if (isWithin(vector, version.vector))
          return `${text} That would wipe out ${_written(vector)}, an edit at ${other} that the user has not seen.`;
      }
    return true;
  },

  "the new vector is more than a merge of the siblings' vectors": () => {
    const wrong = _cases.find(({ seen, version }) => isWithin(version.vector, seen));
    return !wrong || fails(`${wrong.text} None of its counters goes beyond what the user has seen.`);
  },

  "a replica that receives the new version keeps only the chosen place": () => {
    const wrong = _cases.find(
      ({ siblings, version }) =>
        receive(siblings, version)
          .map(({ place }) => place)
          .join() !== "Riga",
    );
    if (!wrong) return true;
    const kept = receive(wrong.siblings, wrong.version).map(({ place }) => place);
    return `${wrong.text} The user chose Riga, but the replica keeps ${kept.join(", ")}.`;
  },

  "a replica's first edit also gets a number": () => {
    const wrong = _cases.find(({ replica, version }) => !Number.isInteger(version.vector[replica]));
    return (
      !wrong ||
      `After an edit at ${wrong.replica}, your counter for it is ${wrong.version.vector[wrong.replica]}. It must be a whole number, and a missing counter starts at 0.`
    );
  },
  "all this holds with up to 26 replicas and siblings, and after many edits": () =>
    overInputs(resolve, _anyConflict),
});
