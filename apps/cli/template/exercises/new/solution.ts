const $NAME = (n: number): number => 2 * n;
