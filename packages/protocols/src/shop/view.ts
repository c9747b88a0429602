/** How the shop's machines and messages look in pictures. */
import type { StateView } from "@lightcone/simulation";
import type { Message, State } from "./messages.ts";

export function view(state: State): StateView {
  if (state.kind === "browser") {
    const order = state.visits.length + 1;
    return { role: { idle: null, page: "loading", order: `order ${order}` }[state.step] };
  }
  if (state.kind !== "payment") return {};
  return {
    "has charged": state.charges.map(({ order, cents }) => `$${(cents / 100).toFixed(2)} for order ${order}`),
  };
}

export function label(message: Message): string {
  if (message.type === "Charge") return `Charge(${message.cents}¢, ${message.key} key)`;
  return `${message.type} ${"photo" in message ? message.photo : message.order}`;
}
