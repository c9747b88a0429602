import type { z } from "zod";

/** @internal The fields of a wrong object that are right by themselves, with the defaults of those that it lacks. */
export function soundFields<T>(
  schema: z.ZodObject & z.ZodType<T>,
  values: Readonly<Record<string, unknown>>,
): Partial<T> {
  const fields = Object.entries<z.ZodType>(schema.shape).flatMap(([name, field]) => {
    const parsed = field.safeParse(values[name]);
    return parsed.success && parsed.data !== undefined ? [[name, parsed.data]] : [];
  });
  return Object.fromEntries(fields);
}
