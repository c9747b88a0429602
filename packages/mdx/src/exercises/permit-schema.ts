import { z } from "zod";
import { adviseRenaming, isFormerName } from "@lightcone/cells/former-names";

/** An item of `imports`: a module that an answer may import, perhaps with some of its names. `hint` is for any other value. */
export const permitSchema = (hint: string) =>
  z
    .string({ error: hint })
    .refine((permit) => permit.trim() !== "", { error: hint })
    .refine((permit) => !isFormerName(permit), {
      error: ({ input }) => adviseRenaming(String(input).replace(/:.*/s, "")),
    });
