/** The passenger never got the first answer. Is it saved in the flight that you return, and does her repeat get it? */
type Flight = { seat: string | null; answers: Record<string, boolean> };
type Booking = { passenger: string; id: string };

function book(flight: Flight, booking: Booking): [Flight, boolean] {
  const { seat, answers } = flight;
  const { passenger, id } = booking;
  if (id in answers) return [flight, false];
  const isFree = seat === null;
  const owner = isFree ? passenger : seat;
  return [{ seat: owner, answers: { ...answers, [id]: isFree } }, isFree];
}
