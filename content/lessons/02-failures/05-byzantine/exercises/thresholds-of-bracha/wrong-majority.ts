/**
 * With seven nodes and two traitors, correct nodes become ready for different values. Did echoes convince them, or
 * other ready nodes? How many of those can come from the traitors?
 */
const enough = (n: number, f: number) => Math.floor(n / 2) + 1;
const some = (f: number) => f + 1;
const many = (f: number) => 2 * f + 1;
