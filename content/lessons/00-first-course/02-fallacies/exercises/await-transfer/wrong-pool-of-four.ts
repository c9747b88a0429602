/** Many orders are waiting here. Does each have a call of its own open at the bank, all the time? */
let free = 4;
const waiting: (() => void)[] = [];
async function awaitTransfer(order: string) {
  if (free > 0) free--;
  else await new Promise<void>((r) => waiting.push(r));
  try {
    while ((await (await fetch(`http://bank/transfers/${order}?wait`)).json()) !== "paid") {}
    return "thank you";
  } finally {
    const next = waiting.shift();
    if (next) next();
    else free++;
  }
}
