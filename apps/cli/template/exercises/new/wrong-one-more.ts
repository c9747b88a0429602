/** This is right for one. Try other numbers. */
const $NAME = (n: number): number => n + 1;
