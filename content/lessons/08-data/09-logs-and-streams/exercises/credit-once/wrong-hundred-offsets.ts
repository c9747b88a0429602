/** A frozen worker can wake up any number of payments later. Can the account still tell that its payment is old? */
async function credit(offset: number, amount: number) {
  const response = await fetch("http://database/account");
  const account = await response.json(); // such as { balance: 100 }
  const credited: number[] = account.credited ?? [];
  if (credited.includes(offset)) return;
  const balance = account.balance + amount;

  const written = await fetch("http://database/account", {
    method: "PUT",
    headers: { "If-Match": response.headers.get("ETag")! },
    body: JSON.stringify({ ...account, balance, credited: [...credited, offset].slice(-100) }),
  });
  if (!written.ok) await credit(offset, amount);
}
