/** The objects that the library recognizes by their identity. A copy or a proxy cannot take their place. */
const marked = new WeakSet<object>();

export function markIdentity(value: object): void {
  marked.add(value);
}

export const hasIdentity = (value: object): boolean => marked.has(value);
