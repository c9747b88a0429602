type Flight = { seat: string | null; answers: Record<string, boolean> };
type Booking = { passenger: string; id: string };

function book(flight: Flight, booking: Booking): [Flight, boolean] {
  if (flight.seat === null) {
    flight.seat = booking.passenger;
    flight.answers[booking.id] = true;
  }
  return [flight, booking.id in flight.answers];
}
