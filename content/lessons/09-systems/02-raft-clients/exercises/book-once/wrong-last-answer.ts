/** Other bookings can come between a booking and its repeat. Does the flight still have the first answer after them? */
type Flight = { seat: string | null; answers: Record<string, boolean> };
type Booking = { passenger: string; id: string };

function book(flight: Flight, booking: Booking): [Flight, boolean] {
  const { seat, answers } = flight;
  const { passenger, id } = booking;
  if (id in answers) return [flight, answers[id]!];
  const isFree = seat === null;
  const owner = isFree ? passenger : seat;
  return [{ seat: owner, answers: { [id]: isFree } }, isFree];
}
