/**
 * A crashed, B took over, and the balance is too high. B can get a payment that A has already credited. What does your
 * code then read from the account, and what does it decide? Follow it for the offset in this run.
 */
async function credit(offset: number, amount: number) {
  while (true) {
    const response = await fetch("http://database/account");
    const account = await response.json();

    const written = await fetch("http://database/account", {
      method: "PUT",
      headers: { "If-Match": response.headers.get("ETag")! },
      body: JSON.stringify({ ...account, balance: account.balance + amount }),
    });
    if (written.ok) return;
  }
}
