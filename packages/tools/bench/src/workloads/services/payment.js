/** A shop that repeats a payment after a timeout, and a bank that charges each key once. */
async function charge(key) {
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(), 100);
  try {
    const response = await fetch("http://bank/charges", {
      method: "POST",
      body: JSON.stringify({ key, amount: 50 }),
      signal: controller.signal,
    });
    return await response.json();
  } finally {
    clearTimeout(timer);
  }
}

export async function shop({ report }) {
  report({ receipt: await charge("order-1").catch(() => charge("order-1")) });
}

export function bank() {
  const charges = new Map();
  let calls = 0;
  return async (request) => {
    const { key, amount } = await request.json();
    calls++;
    charges.set(key, amount);
    return Response.json({ calls, charges: charges.size });
  };
}
