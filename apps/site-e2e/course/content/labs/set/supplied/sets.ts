/** The numbers with one more, unless it is among them. */
export const including = (values: readonly number[], value: number) => [...new Set([...values, value])];
