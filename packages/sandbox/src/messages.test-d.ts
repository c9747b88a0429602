/** The compiler checks that the schemas at the sandbox's boundary match their types. Nothing runs this file. */
import type * as z from "zod/mini";
import type { FromFrame, fromFrame, FromWorker, fromWorker, ToFrame, toFrame } from "./messages.ts";

type Extends<Narrow extends Wide, Wide> = Narrow;

export type Assertions = [
  Extends<FromFrame, z.infer<typeof fromFrame>>,
  Extends<z.infer<typeof fromFrame>, FromFrame>,
  Extends<z.infer<typeof toFrame>, ToFrame>,
  Extends<FromWorker, z.infer<typeof fromWorker>>,
  Extends<z.infer<typeof fromWorker>, FromWorker>,
];
