/** A second customer has passed for the buyer. Does your code treat two different names as the same one? */
function sell(owner: Owner, customer: string): readonly [Owner, "Ticket" | "No"] {
  const buyer = owner ?? customer;
  return [buyer, buyer.startsWith(customer) ? "Ticket" : "No"];
}
