/** A reader's code may leave out types, although the code of a course may not. */

/**
 * The codes of errors that only ask for a type annotation ("implicitly has type any", "is of type unknown").
 * Such code is correct, so the editor accepts it.
 * Turning off `noImplicitAny` would not do: `const list = []` would then be a list that can hold nothing.
 */
export const missingAnnotations = [
  2571, 2683, 7005, 7006, 7008, 7010, 7011, 7015, 7017, 7018, 7019, 7022, 7023, 7024, 7031, 7034, 7053, 7057,
  18046,
];

/**
 * A declaration file with overloads for calls without type arguments, from which the compiler would infer types that are too
 * narrow. A copy of a typed protocol, as in `{ ...raft }`, keeps its types, because it may have `assumes`.
 */
export const untypedProtocols: string = `
import type { Effects, Protocol } from "lightcone/simulation";

type Untyped = Protocol<any, any, string>;

declare module "lightcone/simulation" {
  /** Checks a protocol's shape. Write \`defineProtocol<State, Message, Timer>\` to have its handlers checked too. */
  function defineProtocol(protocol: Partial<Untyped> & Pick<Untyped, "name" | "init"> & { assumes?: undefined }): Untyped;
  /** Builds effects. Write \`effects<Message, Timer>()\` to have messages and timers checked. */
  function effects(): Effects<any, any>;
}
`;
