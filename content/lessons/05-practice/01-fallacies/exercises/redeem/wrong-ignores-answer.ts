/** A copy has a valid signature. Who knows that the voucher is spent, and does the shop wait for that answer and look at it before it ships? */
async function redeem(voucher: Voucher, address: string) {
  if (!hasOurSignature(voucher)) return "forged";
  await fetch(`http://bank/vouchers/${voucher.id}`, { method: "POST" });
  const parcel = { method: "POST", body: address };
  await fetch("http://stock/parcels", parcel);
  return "lamp sent";
}
