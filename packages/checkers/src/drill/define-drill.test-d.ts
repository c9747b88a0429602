/** Programs write drills by hand, and call the methods of defined ones. */
import { defineDrill, type Drill, field } from "./index.ts";

const defined = defineDrill(() => ({
  question: "How many?",
  fields: { size: field.number({ label: "Nodes", key: 3 }) },
  worked: "Three.",
}));

({ variant: defined.variant, judge: defined.judge, survey: defined.survey }) satisfies Drill;
defined.recheck(1, { answer: {}, fingerprint: "" }).isAccepted satisfies boolean;
