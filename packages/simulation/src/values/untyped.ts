/**
 * A value whose type only the protocol's author knows, such as the content of a disk. With `unknown` or `never`, the compiler
 * would reject correct handlers. Write a type on the parameter to have it checked.
 */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- see above
export type Untyped = any;
