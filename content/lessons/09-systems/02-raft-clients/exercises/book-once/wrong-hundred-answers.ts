/** Any number of bookings can arrive before a repeat does. Which answer must the flight never forget? */
type Flight = { seat: string | null; answers: Record<string, boolean> };
type Booking = { passenger: string; id: string };

function book(flight: Flight, booking: Booking): [Flight, boolean] {
  const { seat, answers } = flight;
  const { passenger, id } = booking;
  if (id in answers) return [flight, answers[id]!];
  const isFree = seat === null;
  const owner = isFree ? passenger : seat;
  const saved = Object.fromEntries([...Object.entries(answers), [id, isFree] as const].slice(-100));
  return [{ seat: owner, answers: saved }, isFree];
}
