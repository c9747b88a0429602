/** Each node can wait until it knows two numbers. Which rule for picking one of a pair never picks all three? */
const settle = (heard: readonly number[]): number | null => heard[1] ?? null;
