import type { Context } from "../context.ts";
import type { Reply } from "./cluster.ts";
import { quoted } from "./wire.ts";

const common = ["type", "in_reply_to", "msg_id"];

/** The other fields of each reply that has any. Only the `read_ok` of a broadcast differs. */
const fieldOfReply = new Map([
  ["echo_ok", "echo"],
  ["generate_ok", "id"],
  ["read_ok", "value"],
  ["txn_ok", "txn"],
  ["send_ok", "offset"],
  ["poll_ok", "msgs"],
  ["list_committed_offsets_ok", "offsets"],
]);

/** Maelstrom rejects a successful reply that has more fields than its workload defines. Here they do no harm. */
export function noteExtraFields({ from, body }: Reply, context: Context): void {
  const type = String(body.type);
  const isOfBroadcast = type === "read_ok" && context.settings.workload === "broadcast";
  const expected = isOfBroadcast ? "messages" : fieldOfReply.get(type);
  const extra = Object.keys(body).find((name) => name !== expected && !common.includes(name));
  if (extra !== undefined)
    context.note(
      `fields of ${type}`,
      `The "${type}" of ${from} has the extra field "${quoted(extra)}". This test ignores it, but Maelstrom rejects such a reply.`,
    );
}
