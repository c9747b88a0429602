import { z } from "zod";
import type { Random } from "../random.ts";
import type { Settings } from "../settings.ts";
import { keyPool } from "./keys.ts";
import { anyValue, type Operation, update, type Workload } from "./workload.ts";

const missingKey = 20;
const failedComparison = 22;
const readReply = z.object({ value: anyValue });

const read = (key: number): Operation => ({
  f: "read",
  fields: { key },
  value: [key, null],
  reply: readReply.transform(({ value }) => [key, value]),
  isRead: true,
  expectedErrors: [missingKey],
});

const write = (key: number, value: number) => update("write", { key, value }, [key, value]);

const cas = (key: number, from: number, to: number): Operation => ({
  ...update("cas", { key, from, to }, [key, [from, to]]),
  expectedErrors: [missingKey, failedComparison],
});

/** Reads, writes and compare-and-sets. A key gets a new value each time, so no stale read is right by accident. */
export function keyValue(settings: Settings, random: Random): Workload {
  const keys = keyPool(settings, random);
  const latest = new Map<number, number>();
  return {
    async step(call) {
      if (random.chance(0.4)) return call(read(keys.forRead()));
      const [key, to] = keys.forWrite();
      const from = random.chance(0.7) ? latest.get(key) : random.below(to);
      const operation = from === undefined || random.chance(0.5) ? write(key, to) : cas(key, from, to);
      return (await call(operation)) !== undefined && latest.set(key, to);
    },
    async finish(call) {
      const [key, value] = keys.forWrite();
      for (const each of keys.sample()) await call(read(each));
      await call(write(key, value));
      await call(cas(key, value, value));
    },
    allowsFollowers: true,
  };
}
