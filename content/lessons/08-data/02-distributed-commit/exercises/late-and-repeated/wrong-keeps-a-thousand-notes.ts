/** A message can be late by any number of other sagas. When is it safe to delete a note? */

function book({ free, sagas }: Service, saga: string): Service {
  if (saga in sagas) return { free, sagas };
  if (free === 0) {
    return { free, sagas: { ...sagas, [saga]: "refused" } };
  }
  return {
    free: free - 1,
    sagas: { ...sagas, [saga]: "booked" },
  };
}

function cancel({ free, sagas }: Service, saga: string): Service {
  if (sagas[saga] !== "booked") {
    const recent =
      Object.keys(sagas).length < 1_000
        ? sagas
        : Object.fromEntries(Object.entries(sagas).filter(([, note]) => note === "booked"));
    return { free, sagas: { ...recent, [saga]: "canceled" } };
  }
  return {
    free: free + 1,
    sagas: { ...sagas, [saga]: "canceled" },
  };
}
