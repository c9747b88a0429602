/**
 * Protocols that order the commands of clients. Their decision is the first command. Two clients write, and a register
 * that accepts only the first value shows the decision.
 */
import { multiPaxos } from "@lightcone/protocols/multi-paxos";
import { pbft, pbftClients } from "@lightcone/protocols/pbft";
import { raft, register } from "@lightcone/protocols/raft";
import { zab } from "@lightcone/protocols/zab";
import { closedLoop } from "@lightcone/simulation";
import { type Bit, built, type Candidate, clients } from "../candidate.ts";
import { timings } from "../settings.ts";

/** A register that can be written only once. */
const writtenOnce = {
  ...register,
  apply: (value: unknown, operation: unknown): readonly [unknown, unknown] =>
    value === null ? register.apply(value, operation) : [value, value],
};

const writes = (wanted: readonly [Bit, Bit], client: string) => ({
  f: "write",
  value: wanted[client === clients[0] ? 0 : 1],
});

const writers = (wanted: readonly [Bit, Bit]) =>
  closedLoop({
    clients,
    operations: 1,
    mix: [{ operation: (_: number, client: string) => writes(wanted, client) }],
    timeoutMs: 300,
    retries: 100,
  });

export const replicatedLogs: readonly Candidate[] = [
  {
    name: "Multi-Paxos",
    guarantees: { timings, failures: ["crash"], nodes: (t) => 2 * t + 1 },
    build: () =>
      built(
        {
          protocol: () => multiPaxos({ machine: writtenOnce }),
          decision: ({ replica }) => replica.machine as Bit | null,
        },
        { clients: writers, deciders: 1 },
      ),
  },
  {
    name: "Raft",
    guarantees: { timings, failures: ["crash"], nodes: (t) => 2 * t + 1 },
    build: () =>
      built(
        { protocol: () => raft({ machine: writtenOnce }), decision: ({ machine }) => machine as Bit | null },
        { clients: writers, deciders: 1 },
      ),
  },
  {
    name: "Zab",
    guarantees: { timings, failures: ["crash"], nodes: (t) => 2 * t + 1 },
    build: () =>
      built(
        {
          protocol: () =>
            zab({
              application: {
                initial: null,
                execute: (_, operation) => operation,
                apply: (state, change) => writtenOnce.apply(state, change)[0],
              },
            }),
          decision: ({ application }) => application as Bit | null,
        },
        { clients: writers, deciders: 1, isFifo: true },
      ),
  },
  {
    name: "PBFT",
    guarantees: { timings, failures: ["crash", "omission", "signed lies"], nodes: (t) => 3 * t + 1 },
    signs: true,
    build: ({ faulty }) =>
      built(
        {
          protocol: () => pbft({ f: faulty, machine: writtenOnce }),
          decision: ({ service }) => service.machine as Bit | null,
        },
        {
          deciders: faulty + 1,
          clients: (wanted) =>
            pbftClients({
              clients,
              operations: 1,
              f: faulty,
              operation: (_, client) => writes(wanted, client),
            }),
        },
      ),
  },
];
