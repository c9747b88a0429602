import type { Specification } from "lightcone/checkers";
import { Mistake } from "lightcone/simulation";

export const get = (key: string) => ({ f: "get", key }) as const;
export const put = (key: string, value: string) => ({ f: "put", key, value }) as const;
export const append = (key: string, value: string) => ({ f: "append", key, value }) as const;
export const cas = (key: string, from: string, to: string) => ({ f: "cas", key, from, to }) as const;

type Operation = ReturnType<typeof get | typeof put | typeof append | typeof cas>;

export const specification: Specification<string, Operation> = {
  initial: "",
  partition: ({ key }) => key,
  isRead: ({ f }) => f === "get",
  step(value, operation) {
    if (operation.f === "get") return { state: value, result: value };
    if (operation.f === "put") return { state: operation.value };
    if (operation.f === "append") return { state: value + operation.value, result: value + operation.value };
    return value === operation.from ? { state: operation.to, result: true } : { state: value, result: false };
  },
};

const fieldsOf = new Map<unknown, string[]>([
  ["get", ["key"]],
  ["put", ["key", "value"]],
  ["append", ["key", "value"]],
  ["cas", ["key", "from", "to"]],
]);

export function requireOperation(operation: unknown): void {
  const fields = (operation ?? {}) as Record<string, unknown>;
  if (!fieldsOf.get(fields["f"])?.every((name) => typeof fields[name] === "string"))
    throw new Mistake(
      `The lock asked for ${JSON.stringify(operation)}, but the store has only get, put, append and cas on strings.`,
    );
}
