/**
 * Checks a bank. A transfer moves money between two accounts, so every read of all accounts must find the same total.
 * The accounts exist before the history begins, with balances that the history does not state.
 */
import type { Meter } from "@lightcone/simulation";
import type { TransactionOptions } from "../options.ts";
import { shown } from "../phrases.ts";
import type { LevelFinding, TransactionAnomaly } from "../verdict.ts";
import { findOrder } from "./bank-order.ts";
import { anomalyOf, type Findings } from "./findings.ts";
import { type Ledger, ledgerOf, type Statement } from "./ledger.ts";
import { asRead, type Request } from "./requests.ts";
import { optionWords } from "../option-words.ts";

/** Checks each read, and then spends at most `steps` on the search for an order of the transfers. */
export function checkBank(
  requests: readonly Request[],
  options: TransactionOptions,
  steps: number,
  meter: Meter | null,
): Findings {
  const ledger = ledgerOf(requests, options.total ?? null);
  meter?.spend(requests.length, "adding up the balances");
  const anomalies = [
    wrongTotal(ledger),
    nullBalance(ledger) ?? wrongAccounts(ledger, options.accounts),
    negativeBalance(ledger, options.allowsNegativeBalances),
  ].filter((anomaly) => anomaly !== null);
  const keys = ledger.accounts.length;
  const open = (why: string): Findings => {
    const finding: LevelFinding = { kind: "unknown", why };
    return { anomalies, keys, otherwise: () => finding };
  };
  if (anomalies.some(({ rulesOut }) => rulesOut.length > 0)) return open(hidesWeakLevels);
  if (ledger.statements.length === 0) return open("No read of the balances succeeded. Record some reads.");
  if (ledger.statements.length === 1 && ledger.total === null)
    return open(
      `A single read cannot be compared with anything. Set ${optionWords.total.program}, or record more reads.`,
    );

  const total = ledger.statements[0]!.total / ledger.scale;
  const agreed = `Every read adds up to ${total}${ledger.total === null ? ", which is taken as the total" : ""}.`;
  const { serial, strict, unexplained } = findOrder(ledger, steps, meter);
  if (unexplained !== null) anomalies.push(unexplained);
  if (serial === "illegal") return open(hidesWeakLevels);
  const otherwise: Findings["otherwise"] = (level) => {
    const inTime = level === "strict-serializable";
    if ((inTime ? strict : serial) === "ok") {
      const order = `A serial order of the transfers${inTime ? " that respects real time" : ""}`;
      return { kind: "holds", why: `${agreed} ${order} explains all balances.` };
    }
    const advice = strict === "unknown" ? `Raise ${optionWords.limit.program}, or test` : "Test";
    const why = `${agreed} The search found no order of the transfers that explains all balances. ${advice} with appends to lists, which reveal the order.`;
    return { kind: "unknown", why };
  };
  return { anomalies, keys, otherwise };
}

const hidesWeakLevels =
  "Balances do not show which writes a read saw. Test with appends to lists to decide this level.";

/** Without a given total, reads that disagree are wrong whatever the total is. The most frequent sum is the reference. */
function wrongTotal({ statements, scale, total, accounts }: Ledger): TransactionAnomaly | null {
  const reference = total === null ? mostTypical(statements, (each) => each.total) : undefined;
  const expected = total ?? reference?.total;
  const wrong = statements.filter((statement) => statement.total !== expected);
  const first = wrong[0];
  if (first === undefined) return null;
  const sum = `The balances that ${first.request.name} read add up to ${first.total / scale}`;
  const comparison = reference
    ? `those of ${reference.request.name} add up to ${reference.total / scale}`
    : `the total is ${expected! / scale}`;
  const absent = accounts.find((_, account) => (first.balances.get(account) ?? null) === null);
  const lacks =
    absent === undefined ? "" : ` ${first.request.name} has no balance for account ${shown(absent)}.`;
  return anomalyOf("wrong-total", {
    why: `${sum}, but ${comparison}. No transfer changes the total.${lacks}`,
    transactions: (reference ? [first, reference] : [first]).map(({ request }) => asRead(request)),
    count: wrong.length,
    value: first.total / scale,
  });
}

/** The first read with the most frequent value of some measure. */
function mostTypical(statements: readonly Statement[], measure: (statement: Statement) => number) {
  const counts = new Map<number, number>();
  for (const each of statements) counts.set(measure(each), (counts.get(measure(each)) ?? 0) + 1);
  let best = statements[0];
  for (const each of statements) if (counts.get(measure(each))! > counts.get(measure(best!))!) best = each;
  return best;
}

/** The first read with a balance that fits, its account, and the number of such reads. */
function readWith({ statements, accounts }: Ledger, fits: (balance: number | null) => boolean) {
  const found = statements.filter(({ balances }) => [...balances.values()].some(fits));
  if (found[0] === undefined) return null;
  const [account, balance] = [...found[0].balances].find(([, each]) => fits(each))!;
  const { request } = found[0];
  const example = { transactions: [asRead(request)], count: found.length, key: accounts[account]! };
  return { name: request.name, balance, example };
}

function nullBalance(ledger: Ledger): TransactionAnomaly | null {
  const found = readWith(ledger, (balance) => balance === null);
  if (found === null) return null;
  const why = `${found.name} read null as the balance of account ${shown(found.example.key)}.`;
  return anomalyOf("wrong-accounts", { ...found.example, why });
}

function negativeBalance(ledger: Ledger, isAllowed: boolean | undefined): TransactionAnomaly | null {
  const found = isAllowed ? null : readWith(ledger, (balance) => balance !== null && balance < 0);
  if (found === null) return null;
  const value = found.balance! / ledger.scale;
  const why = `${found.name} read ${value} as the balance of account ${shown(found.example.key)}.`;
  if (isAllowed === false) return anomalyOf("negative-balance", { ...found.example, value, why });
  const note = `The history does not say whether the bank allows that. If it does not, ${optionWords.overdrafts.program}.`;
  return anomalyOf("negative-balance", { ...found.example, value, why: `${why} ${note}`, rulesOut: [] });
}

/** Some tests delete an account when it is empty, so only a given list of accounts makes a difference a violation. */
function wrongAccounts(ledger: Ledger, given: TransactionOptions["accounts"]): TransactionAnomaly | null {
  const { statements } = ledger;
  const namesOf = ({ balances }: Statement) => [...balances.keys()].map((index) => ledger.accounts[index]!);
  const typical = mostTypical(statements, ({ balances }) => balances.size);
  if (typical === undefined) return null;
  const expected = new Set(given?.map(String) ?? namesOf(typical));
  const wrong = statements.filter(
    (each) => each.balances.size !== expected.size || namesOf(each).some((name) => !expected.has(name)),
  );
  if (wrong[0] === undefined) return null;
  const { request } = wrong[0];
  const names = new Set(namesOf(wrong[0]));
  const extra = [...names].find((name) => !expected.has(name));
  const key = extra ?? [...expected].find((name) => !names.has(name))!;
  const fact = `${request.name} ${extra === undefined ? "lacks" : "shows"} account ${shown(key)}`;
  const example = { transactions: [asRead(request)], count: wrong.length, key };
  if (given !== undefined) {
    const why = `${fact}, which is ${extra === undefined ? "" : "not "}one of the bank's accounts.`;
    return anomalyOf("wrong-accounts", { ...example, why });
  }
  const other = typical.request;
  return anomalyOf("wrong-accounts", {
    ...example,
    transactions: [asRead(request), asRead(other)],
    why: `${fact}, unlike ${other.name}. A missing account counts as empty. If the accounts never change, list them in ${optionWords.accounts.program}.`,
    rulesOut: [],
  });
}
