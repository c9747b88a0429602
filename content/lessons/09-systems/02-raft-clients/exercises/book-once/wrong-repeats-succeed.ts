/** A refusal can get lost too. What was the first answer to this booking? */
type Flight = { seat: string | null; answers: Record<string, boolean> };
type Booking = { passenger: string; id: string };

function book(flight: Flight, booking: Booking): [Flight, boolean] {
  const { seat, answers } = flight;
  const { passenger, id } = booking;
  if (id in answers) return [flight, true];
  const isFree = seat === null;
  const owner = isFree ? passenger : seat;
  return [{ seat: owner, answers: { ...answers, [id]: isFree } }, isFree];
}
