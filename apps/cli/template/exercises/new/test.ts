import { judge } from "lightcone/checkers/judge";

judge({
  "it doubles a number": () => $NAME(2) === 4 || `For 2 it returns ${$NAME(2)}.`,
  "it doubles every number": () => [0, 5, 100].every((n) => $NAME(n) === 2 * n) || "Some numbers are wrong.",
});
