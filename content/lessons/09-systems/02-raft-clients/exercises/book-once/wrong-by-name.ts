/** One passenger can make two bookings, and would then believe that she has two seats. What tells a repeat from a new booking? */
type Flight = { seat: string | null; answers: Record<string, boolean> };
type Booking = { passenger: string; id: string };

function book(flight: Flight, booking: Booking): [Flight, boolean] {
  const owner = flight.seat ?? booking.passenger;
  return [{ ...flight, seat: owner }, owner === booking.passenger];
}
