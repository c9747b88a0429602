type Flight = { seat: string | null; answers: Record<string, boolean> };
type Booking = { passenger: string; id: string };

// Every server runs this for each booking in its log. It returns
// the next state of the flight, and whether the booking succeeds.
// A server remembers only `flight`, and `answers` is empty at first.
// A repeated booking has the same `id`. A new one has a new `id`.
function book(flight: Flight, booking: Booking): [Flight, boolean] {
  const { seat, answers } = flight;
  const { passenger, id } = booking;
  const isFree = seat === null;
  const owner = isFree ? passenger : seat;
  return [{ seat: owner, answers }, isFree];
}
