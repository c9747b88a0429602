const $NAME = (n: number): number => n;
