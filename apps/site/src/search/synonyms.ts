/** Engineers describe a symptom in the words of their tools, and lessons use the words of the field. */
import { stemmer } from "stemmer";

/** Each word on the left also finds the words on the right. */
const table = {
  "select query": "read",
  "insert update upsert": "write",
  "row document": "record",
  "replica secondary slave": "follower backup",
  master: "leader primary",
  "pod container instance vm host": "server machine",
  "redis memcached cdn": "cache",
  postgres: "postgresql",
  "rabbitmq sqs": "broker queue",
  "grpc rpc endpoint": "call",
  "spike surge peak": "rush burst",
  "traffic qps rps": "load",
  "timestamp ntp": "clock",
  partition: "shard",
  gc: "garbage",
  "deploy rollout migration": "upgrade",
  mutex: "lock",
  "old outdated": "stale older",
  data: "value",
  dead: "crash",
  "oom segfault panic": "crash",
};

const synonyms = new Map(
  Object.entries(table).flatMap(([words, meanings]) =>
    words
      .split(" ")
      .map((word) => [stemmer(word), meanings.split(" ").map((each) => stemmer(each))] as const),
  ),
);

/** The other stems that this stem finds in a sentence. */
export const synonymsOf = (stem: string): readonly string[] => synonyms.get(stem) ?? [];
