type Flight = { seat: string | null; answers: Record<string, boolean> };
type Booking = { passenger: string; id: string };

// Every server runs this for each booking in its log. It returns
// the next state of the flight, and whether the booking succeeds.
// A server remembers only `flight`, and `answers` is empty at first.
// A repeated booking has the same `id`. A new one has a new `id`.
function book(flight: Flight, booking: Booking): [Flight, boolean] {
  const { seat, answers } = flight;
  const { passenger, id } = booking;
  if (id in answers) return [flight, answers[id]!];
  const isFree = seat === null;
  const owner = isFree ? passenger : seat;
  const saved = { ...answers, [id]: isFree };
  return [{ seat: owner, answers: saved }, isFree];
}
