import { defineDrill, field } from "lightcone/checkers/drill";

export default defineDrill((random) => {
  const replicas = random.integer(4, 15);
  const written = random.integer(2, replicas - 1);
  const missed = replicas - written;
  return {
    question:
      "A read must include a replica that has the latest write. " +
      "How many replicas must it ask, at least?",
    picture: {
      columns: ["Replicas", "A write reaches"],
      rows: [[replicas, written]],
    },
    fields: {
      read: field.number({
        label: "Read quorum",
        unit: "replicas",
        key: missed + 1,
        explain: (given) =>
          given < missed + 1
            ? `The write missed ${missed}, so a read of ${given} may not see it.`
            : `Fewer than ${given} are enough. How many did the write miss?`,
      }),
    },
    worked:
      `The write missed ${replicas} − ${written} = ${missed} of the replicas. ` +
      `A read must ask one more than that: ${missed + 1}.`,
  };
});
