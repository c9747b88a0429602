import type { Probe } from "@lightcone/base";
import * as z from "zod/mini";
import { objectOf } from "./schema.ts";

/** It leaves a worker in the judgment of a wrong answer, is recorded, and returns after a reader's answer has failed. */
export const probe = objectOf<Probe>({ check: z.optional(z.string()), data: z.unknown() });
