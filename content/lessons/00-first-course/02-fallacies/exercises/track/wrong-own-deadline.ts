/** The stock can need minutes, and the parcel moves meanwhile. Does each request ask the stock itself, and wait for the answer? */
async function track(order: string) {
  const get = async (url: string) => (await fetch(url, { signal: AbortSignal.timeout(60_000) })).json();
  try {
    const details = await get(`http://stock/orders/${order}`);
    return await get(`http://stock/parcels/${details.parcelText}`);
  } catch {
    return "unknown";
  }
}
