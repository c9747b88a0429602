/** Each traitor can echo both values. Does the overlap of two sets of _enough_ grow with the number of traitors? */
const enough = (n: number, f: number) => Math.ceil(n / 2) + 1;
const some = (f: number) => f + 1;
const many = (f: number) => 2 * f + 1;
