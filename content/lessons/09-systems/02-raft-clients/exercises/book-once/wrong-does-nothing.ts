/** The seat is free when the first booking arrives. What should that passenger hear? */
type Flight = { seat: string | null; answers: Record<string, boolean> };
type Booking = { passenger: string; id: string };

function book(flight: Flight, booking: Booking): [Flight, boolean] {
  return [flight, false];
}
