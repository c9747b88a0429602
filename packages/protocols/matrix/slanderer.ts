/**
 * A liar without a plan. At random times, it sends any node a random message that occurs in runs without failures,
 * whichever value was decided there. It also uses the signatures of other nodes, unless the model makes them
 * unforgeable.
 */
import { defineProtocol, effects, simulate } from "@lightcone/simulation";
import { type AnyProtocol, canonicalText } from "@lightcone/simulation/parts";
import type { Bit, Built } from "./candidate.ts";
import { clusterOf, gstMs, modelOf, type Size } from "./settings.ts";

type Message = { readonly type: string };

const { send, setTimer, choose } = effects<Message, "speak">();

export function slanderer({ onMessage }: AnyProtocol, said: readonly Message[]): AnyProtocol {
  const ignore = (spoken: number) => [spoken] as const;
  return defineProtocol<number, Message, "speak">({
    name: "says anything",
    init: () => [0, setTimer("speak", { betweenMs: [1, 20] })],
    onTimer: {
      speak: (spoken, { peers }) => [
        spoken + 1,
        choose(
          "word",
          Array.from({ length: said.length * peers.length }, (_, i) => i),
        ),
        ...(spoken < most ? [setTimer("speak", { betweenMs: [1, 20] })] : []),
      ],
    },
    onChoice: {
      word: (spoken, word: number, { peers }) => [
        spoken,
        send(peers[word % peers.length]!, said[Math.floor(word / peers.length)]!),
      ],
    },
    onMessage: Object.fromEntries(Object.keys(onMessage).map((type) => [type, ignore])),
    onRequest: ignore,
  }) as unknown as AnyProtocol;
}

/** It stops after this many messages, which is about twice the time until GST. */
const most = gstMs / 5;

/** All messages of the nodes in runs without failures in which all nodes want the same value, 0 or 1. */
export function messagesWithoutFailures(built: Built, size: Size): readonly Message[] {
  const words = ([0, 1] as const).flatMap((bit: Bit) => {
    const protocol = built.protocol(clusterOf(size).map(() => bit));
    const run = simulate(protocol as never, {
      nodes: clusterOf(size),
      model: modelOf({ timing: "synchronous", failures: "crash" }, 0, built.isFifo),
      ...(built.clients ? { workload: built.clients([bit, bit]) } : {}),
      until: { timeMs: 1_500 },
    });
    const messages = new Set(run.trace.envelopes.message as readonly Message[]);
    return [...messages].filter(({ type }) => type in protocol.onMessage); // without those to clients
  });
  return [...new Map(words.map((word) => [canonicalText(word), word])).values()];
}
