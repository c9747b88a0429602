/** There is only one seat. How does the next booking find out that it is taken? */
type Flight = { seat: string | null; answers: Record<string, boolean> };
type Booking = { passenger: string; id: string };

function book(flight: Flight, booking: Booking): [Flight, boolean] {
  return [{ ...flight, seat: flight.seat ?? booking.passenger }, true];
}
