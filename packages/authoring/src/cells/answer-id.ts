/** The id under which the compiler sees an answer other than the solution. */
export const answerId = (exercise: string, role: string, name: string): string =>
  `${exercise}/${role}/${name}`;
