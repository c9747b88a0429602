/** Everything that happens to the shop in one run, as plain data. Money is in cents. */
export type Day = {
  readonly products: readonly Product[];
  /** In the order of time. */
  readonly visits: readonly Visit[];
  readonly losses?: readonly Hop[];
  /** These messages take 300 ms, so their calls are still healthy. */
  readonly delays?: readonly Hop[];
  /** Every round trip takes almost as long as a healthy call may. */
  readonly isSlow?: boolean;
  /** The links are so wide that a crowd waits only for the shop. */
  readonly hasWideLinks?: boolean;
  readonly payments?: readonly Payment[];
  /** At each move, the catalog's old host stops, and the directory names the new one. */
  readonly moves?: readonly { readonly atMs: number; readonly host: string }[];
  readonly outage?: Outage;
  readonly badCard?: string;
  /** How long the bank works on a charge. */
  readonly bankMs?: number;
  /** The bank answers its first calls with 429, and asks for these waits. At a 0, it serves one call. */
  readonly waitSeconds?: readonly number[];
  /** The size of a product's reviews, with their photos. */
  readonly reviewBytes?: number;
  /** Present if the catalog bills its calls. */
  readonly mostCatalogCalls?: number;
  /** When the run ends, if the shop has work left long after the last visit. */
  readonly endMs?: number;
};

export type Product = {
  readonly id: string;
  readonly cents: number;
  readonly change?: { readonly atMs: number; readonly cents: number };
  /** Replaces the fields of version 1 in the catalog's record. */
  readonly record?: { readonly version: number; readonly price: number | string };
  readonly isSoldOut?: boolean;
};

type Outage = {
  readonly hosts: readonly string[];
  readonly atMs: number;
  readonly forMs: number;
  /** The shop's calls still arrive. */
  readonly losesOnlyAnswers?: boolean;
};

/** The `nth` message from one node to another. */
export type Hop = { readonly from: string; readonly to: string; readonly nth: number };

/** A bank transfer. It is open until the money arrives, which may be never. */
export type Payment = { readonly id: string; readonly order: string; readonly paidAtMs?: number };

export type Visit = Cart | Checkout | Notice;

type Arrival = { readonly who: string; readonly atMs: number };
type Shopping = Arrival & { readonly items: readonly Product[]; readonly withinMs?: number };

export type Cart = Shopping & {
  readonly kind: "cart";
  readonly expects: "total" | "last known total" | "error";
};

export type Checkout = Shopping & {
  readonly kind: "checkout";
  readonly order: string;
  readonly total: number;
  readonly expects: "receipt" | "wrong total" | "sold out" | "declined" | "error";
};

type Notice = Arrival & { readonly kind: "notice"; readonly payment: string; readonly order: string };

export const patienceMs = 5_000;
export const slowestCallMs = 400;
/** Just over an hour. */
export const muchLaterMs = 3_700_000;
export const firstCatalog = "catalog1";

export const isCatalog = (host: string) => host.startsWith("catalog");

export const catalogHosts = ({ moves = [] }: Day) => [firstCatalog, ...moves.map(({ host }) => host)];

export const catalogAt = ({ moves = [] }: Day, ms: number) =>
  moves.findLast(({ atMs }) => atMs <= ms)?.host ?? firstCatalog;

export const peopleOf = ({ visits }: Day) =>
  [...new Set(visits.map(({ who }) => who))].filter((who) => who !== "bank");

/** The earlier visit whose order this one sends again, if there is one. */
export const firstTryOf = ({ visits }: Day, visit: Visit) =>
  visits
    .filter((each) => each.kind === "checkout")
    .find(({ order, atMs }) => visit.kind === "checkout" && order === visit.order && atMs < visit.atMs);

export const isDoubleClick = (first: Visit, second: Visit) => second.atMs - first.atMs < 1_000;

/** The times of visits that keep coming. */
export const steadily = (count: number, fromMs: number, gapMs: number) =>
  Array.from({ length: count }, (_, place) => fromMs + gapMs * place);

/** The times of twenty visits at once. */
export const crowdAt = (atMs: number) => steadily(20, atMs, 1);

/** Costs a call at most two attempts, because each attempt waits as long as a healthy call may take. */
export const briefOutage = (host: string, atMs: number): Outage => ({
  hosts: [host],
  atMs,
  forMs: 2 * slowestCallMs - 80,
  losesOnlyAnswers: true,
});

export const priceAt = ({ cents, change }: Product, ms: number) =>
  change && change.atMs <= ms ? change.cents : cents;

export const totalAt = (items: readonly Product[], ms: number) =>
  items.reduce((sum, item) => sum + priceAt(item, ms), 0);

export const isPaidAt = ({ paidAtMs = Infinity }: Payment, ms: number) => paidAtMs <= ms;
