/** @like wrong-keeps-money */
let charged = false;
async function buy() {
  const post = { method: "POST" };
  if (!(await fetch("http://stock/holds", post)).ok) return "sold out";
  charged = (await fetch("http://bank/charges", post)).ok;
  if ((await fetch("http://stock/parcels", post)).ok) {
    charged = false;
    return "on its way";
  }
  if (charged) {
    charged = false;
    await fetch("http://bank/refunds", post);
  }
  return "sold out";
}
