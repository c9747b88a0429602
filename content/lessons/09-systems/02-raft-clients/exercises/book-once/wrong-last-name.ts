/** The answers are not all that counts: `seat` says who may board. Which booking may change it, and to what? */
type Flight = { seat: string | null; answers: Record<string, boolean> };
type Booking = { passenger: string; id: string };

function book(flight: Flight, booking: Booking): [Flight, boolean] {
  const { seat, answers } = flight;
  const { passenger, id } = booking;
  if (id in answers) return [flight, answers[id]!];
  const isFree = seat === null;
  return [{ seat: passenger, answers: { ...answers, [id]: isFree } }, isFree];
}
