import type { StateView } from "@lightcone/simulation";
import type { Client } from "./client.ts";
import type { Server } from "./lock-server.ts";
import type { Options } from "./messages.ts";
import type { Storage } from "./storage.ts";

/** How the server, the storage and the clients look in pictures. */
export function view(state: Server | Storage | Client, { leaseMs }: Options): StateView {
  if (state.role === "server")
    return { holder: state.holder?.client ?? null, waiting: state.queue.map(({ client }) => client) };
  if (state.role === "storage")
    return {
      refused: state.refused,
      "accepted writes": {
        entries: state.accepted.map(({ token, client }) => ({ text: client, term: `token ${token}` })),
      },
    };
  if (state.phase !== "holds") return {};
  return {
    role: "holder",
    term: `token ${state.token}`,
    "lease, on the holder's clock": { interval: [state.endsMs - leaseMs, state.endsMs] },
  };
}
