/**
 * The worst attack on quorums. Each conspirator runs two copies of the protocol, one for each part of the other
 * replicas and clients. Each copy behaves correctly; only both together are wrong.
 */
import {
  type Context,
  defineProtocol,
  type MessageContext,
  type NodeId,
  type TimerContext,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { pbft } from "./pbft.ts";
import type { AnEffect, Message, Options, State, Timer } from "./state.ts";

export type Plot = {
  readonly conspirators: readonly NodeId[];
  /** The replicas and clients that see the second face. All others see the first. */
  readonly second: readonly NodeId[];
};

type Face = 0 | 1;
type Faces = readonly [State, State];
/** Messages between conspirators say which face sent them. */
type Marked = Message & { readonly face?: Face };

export function twoFaced(plot: Plot, options: Partial<Options> = {}) {
  const { conspirators, second } = checkedOptions("twoFaced", plot, { conspirators: "list", second: "list" });
  const correct = pbft({ ...options, writesFirst: false }); // it never restarts
  const seenBy = (node: NodeId): Face => (second.includes(node) ? 1 : 0);

  /** The effects of one face that its part of the others can see. */
  const asks = (face: Face, effects: readonly AnEffect[]): readonly AnEffect[] =>
    effects.flatMap((effect): readonly AnEffect[] => {
      if (effect.type === "setTimer" || effect.type === "cancelTimer") return [{ ...effect, key: `${face}` }];
      if (effect.type !== "send") return [effect];
      if (conspirators.includes(effect.to))
        return [{ ...effect, message: { ...effect.message, face } as Marked }];
      return seenBy(effect.to) === face ? [effect] : [];
    });

  const play = (faces: Faces, face: Face, [state, ...effects]: readonly [State, ...AnEffect[]]) =>
    [face === 0 ? [state, faces[1]] : [faces[0], state], ...asks(face, effects)] as unknown as readonly [
      Faces,
      ...AnEffect[],
    ];

  const onMessage = Object.fromEntries(
    Object.entries(correct.onMessage).map(([type, handler]) => [
      type,
      (faces: Faces, { face: marked, ...message }: Marked, context: MessageContext) => {
        const face = marked ?? seenBy(context.from);
        return play(faces, face, handler(faces[face], message as never, context));
      },
    ]),
  ) as never;

  const fires = (timer: Timer) => (faces: Faces, context: TimerContext) => {
    const face = Number(context.key) as Face;
    return play(faces, face, correct.onTimer[timer](faces[face], context));
  };

  return defineProtocol<Faces, Message, Timer>({
    name: "two-faced",
    view: () => ({ role: "faulty" }),
    init(context: Context) {
      const [state] = correct.init(context);
      return [[state, state]];
    },
    onMessage,
    onTimer: { patience: fires("patience"), status: fires("status") },
  });
}
