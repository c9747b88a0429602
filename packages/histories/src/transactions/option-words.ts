/** How a verdict mentions an option of `checkTransactions`, and how a report mentions that of the command. */
export const optionWords = {
  total: { program: "the option total", command: "the option --total" },
  accounts: { program: "the option accounts", command: "the option --accounts" },
  limit: { program: "limit.steps", command: "--limit" },
  overdrafts: { program: "set allowsNegativeBalances to false", command: "add --overdrafts no" },
};
