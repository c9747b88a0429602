import { withPeriod } from "@lightcone/base";
import type { Run } from "@lightcone/simulation";
import type { CheckFailure } from "@lightcone/simulation/parts";

export const describeThrown = ({ node, text }: NonNullable<Run["exception"]>): CheckFailure => ({
  says: withPeriod(`At node ${node}, the code throws ${text}`),
  reason: "throws",
});
