/** A guest who is in the copy may book a second seat afterward. Does New hear of that booking? */
/** Returns "book", "redirect" or "hold". */
function onBooking(phase: Phase): Action {
  switch (phase) {
    case "copying": // Old, until the copy is confirmed
      return "book";
    case "gone": // Old, after it has sent Handover
      return "redirect";
    case "waiting": // New, until it receives Handover
      return "hold";
    case "serving": // New, afterward
      return "book";
  }
}

/** The names that New appends to its copy. */
function handover(seats: readonly string[], copied: number): readonly string[] {
  return seats.filter((name) => !seats.slice(0, copied).includes(name));
}
