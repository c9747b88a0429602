import { text } from "../parse-options.ts";

/** The option of the commands that serve pages. */
export const portOption = text("NUMBER", "the first port to try (default 4321)");

export function readPort(given = process.env["PORT"]): number {
  const port = Number(given ?? 4321);
  if (Number.isInteger(port) && port >= 0 && port <= 65535) return port;
  throw new Error(`The port must be a whole number up to 65535, but it is "${given}".`);
}
