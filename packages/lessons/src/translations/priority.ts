/** The order in which a translator gets the messages. No code in the browser may import this. */
import { catalog } from "./catalog.ts";

/** All messages as "AREA.KEY", beginning with those that students see most. */
export const keysByPriority: readonly string[] = catalog.flatMap(({ name, english }) =>
  Object.keys(english).map((key) => `${name}.${key}`),
);
