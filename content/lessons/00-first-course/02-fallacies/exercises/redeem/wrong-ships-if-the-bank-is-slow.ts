/** The bank was slow, so the shop relied on a variable that its restart had erased. Does a timeout tell you that a voucher is unspent? */
const used = new Set<number>();

async function redeem(voucher: Voucher, address: string) {
  if (!hasOurSignature(voucher)) return "forged";
  if (used.has(voucher.id)) return "already spent";
  used.add(voucher.id);
  try {
    const url = `http://bank/vouchers/${voucher.id}`;
    const signal = AbortSignal.timeout(20_000);
    const response = await fetch(url, { method: "POST", signal });
    if (!response.ok) return "already spent";
  } catch {
    // The bank is slow, but this voucher is new to the shop.
  }
  const parcel = { method: "POST", body: address };
  await fetch("http://stock/parcels", parcel);
  return "lamp sent";
}
