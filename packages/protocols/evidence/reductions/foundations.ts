/** The cases for clocks, failure detectors, links and other building blocks. */
import { links, torn } from "@lightcone/simulation";
import { averaging } from "../../src/clock-sync/averaging.ts";
import { cristian } from "../../src/clock-sync/cristian.ts";
import { networkTime } from "../../src/clock-sync/network-time.ts";
import * as crdt from "../../src/crdt/index.ts";
import { heartbeat, nfdS, phiAccrual, swim } from "../../src/failure-detectors/index.ts";
import * as gossip from "../../src/gossip/index.ts";
import * as lock from "../../src/leased-lock/index.ts";
import * as clocks from "../../src/logical-clocks/index.ts";
import * as exclusion from "../../src/mutual-exclusion/index.ts";
import { ping } from "../../src/ping/index.ts";
import { profileCall } from "../../src/profile-call/index.ts";
import * as ring from "../../src/ring-election/index.ts";
import * as shop from "../../src/shop/index.ts";
import * as snapshot from "../../src/snapshot/index.ts";
import { bank, election } from "../../src/stable-storage/index.ts";
import * as transfer from "../../src/transfer/index.ts";
import { twoGenerals } from "../../src/two-generals/index.ts";
import { payments } from "../../src/two-generals/payments.ts";
import { partialQuorums } from "../../src/wars/index.ts";
import { averagingMutants, cristianMutants, networkTimeMutants } from "../clock-sync/mutants.ts";
import { mutants as crdtMutants } from "../crdt/mutants.ts";
import { heartbeatMutants, nfdSMutants, phiMutants, swimMutants } from "../failure-detectors/mutants.ts";
import { mutants as gossipMutants } from "../gossip/mutants.ts";
import { mutants as lockMutants } from "../leased-lock/mutants.ts";
import { lamportMutants, vectorMutants, hybridMutants } from "../logical-clocks/mutants.ts";
import {
  lamportMutants as exclusionLamportMutants,
  ricartAgrawalaMutants,
} from "../mutual-exclusion/mutants.ts";
import { pingMutants } from "../ping/mutants.ts";
import { profileCallMutants } from "../profile-call/mutants.ts";
import { mutants as ringMutants } from "../ring-election/mutants.ts";
import { shopMutants } from "../shop/mutants.ts";
import { mutants as snapshotMutants } from "../snapshot/mutants.ts";
import { bankMutants, electionMutants } from "../stable-storage/mutants.ts";
import {
  stopAndWaitMutants,
  hopMutants,
  fileTransferMutants,
  workQueueMutants,
  crashMutants,
} from "../transfer/mutants.ts";
import { mutants as generalMutants } from "../two-generals/mutants.ts";
import { partialQuorumMutants } from "../wars/mutants.ts";
import { anyOrder, asking, byName, type Cases, restarts, stops } from "./case.ts";

const fifo = { links: links({ fifo: true }) };
const lossy = { links: links({ loss: 0 }) };
const all = byName(["A", "B", "C"]);
const pair = byName(["A", "B"]);
const others = byName(["B", "C"]);

const oneService = {
  services: [{ name: "history", replicas: ["history"], isRequired: false, writes: true }],
  deadlineMs: null,
  tries: 2,
  backoff: { policy: "none", baseMs: 1, capMs: 1 },
} as const;

export const foundations: Readonly<Record<string, Cases>> = {
  "clock-sync": (size) => ({
    averaging: {
      protocol: averaging(),
      options: anyOrder(2 + size, 3),
      mutants: averagingMutants(),
      symmetry: pair,
      asymmetric: ["all follow the first node's clock"],
    },
    Cristian: {
      protocol: cristian(),
      options: anyOrder(3, 2 + size),
      mutants: cristianMutants(),
      symmetry: others,
    },
    "network time": {
      protocol: networkTime(),
      options: anyOrder(3, 3 + size),
      mutants: networkTimeMutants(),
      symmetry: others,
    },
  }),
  crdt(size) {
    const options = anyOrder(2, 3 + size, lossy, asking({ f: "add", element: "milk" }));
    return {
      "grow-only set": { protocol: crdt.replicated(crdt.growOnlySet), options },
      "observed-remove set": {
        protocol: crdt.replicated(crdt.observedRemoveSet),
        options,
        mutants: crdtMutants(),
      },
    };
  },
  "failure-detectors": (size) => ({
    heartbeat: {
      protocol: heartbeat(),
      options: anyOrder(2, 2 + size, stops),
      mutants: heartbeatMutants(),
      symmetry: pair,
    },
    "NFD-S": { protocol: nfdS(), options: anyOrder(2, 4 + size, lossy), mutants: nfdSMutants() },
    "phi accrual": {
      protocol: phiAccrual(),
      options: anyOrder(2, 2 + size, stops),
      mutants: phiMutants(),
      symmetry: pair,
    },
    SWIM: { protocol: swim(), options: anyOrder(3, 2 + size), mutants: swimMutants(), symmetry: all },
  }),
  gossip: (size) => ({
    "rumor mongering": {
      protocol: gossip.rumorMongering({ cycles: 2 }),
      options: anyOrder(3, 3 + size),
      mutants: gossipMutants({ cycles: 2 }),
      symmetry: others,
    },
  }),
  "leased-lock": (size) => ({
    "leased lock": {
      protocol: lock.leasedLock({ turns: 1, writes: 1 }),
      options: anyOrder(["lock", "store", "c1", "c2"], 2 + size, restarts),
      mutants: lockMutants({ turns: 1, writes: 1 }),
      symmetry: byName(["c1", "c2"]),
    },
  }),
  "logical-clocks"(size) {
    const options = anyOrder(2 + size, 3);
    const acts = { acts: 2 };
    return {
      Lamport: {
        protocol: clocks.lamport(acts),
        options,
        mutants: lamportMutants(acts),
        symmetry: pair,
      },
      vector: { protocol: clocks.vector(acts), options, mutants: vectorMutants(acts), symmetry: pair },
      hybrid: { protocol: clocks.hybrid(acts), options, mutants: hybridMutants(acts), symmetry: pair },
    };
  },
  // Both algorithms break ties by the names of the nodes.
  "mutual-exclusion": (size) => ({
    Lamport: {
      protocol: exclusion.lamportExclusion({ turns: 1 }),
      options: anyOrder(2 + size, 4 - size, fifo),
      mutants: exclusionLamportMutants({ turns: 1 }),
    },
    "Ricart and Agrawala": {
      protocol: exclusion.ricartAgrawala({ turns: 1 }),
      options: anyOrder(2 + size, 4),
      mutants: ricartAgrawalaMutants({ turns: 1 }),
    },
  }),
  ping: (size) => ({
    ping: { protocol: ping(), options: anyOrder(2, 2 + size, stops), mutants: pingMutants(), symmetry: pair },
  }),
  "profile-call": (size) => ({
    "profile call": {
      protocol: profileCall(oneService),
      options: anyOrder(["front", "history"], 4 + size, {}, asking({ f: "profile" }, "front")),
      mutants: profileCallMutants(oneService),
    },
  }),
  "ring-election"(size) {
    const numbers = [2, 4, 1, 3, 5].slice(0, 4 + size);
    return {
      "Chang and Roberts": {
        protocol: ring.changRoberts({ numbers }),
        options: anyOrder(numbers.length, 5),
        mutants: ringMutants({ numbers }),
      },
    };
  },
  shop(size) {
    const small = { ...shop.careful, visits: 1, photos: 1 };
    return {
      shop: {
        protocol: shop.shop(small),
        options: anyOrder(shop.nodes, 2 + size),
        mutants: shopMutants(small),
      },
    };
  },
  snapshot() {
    const few = { tokens: 1, passes: 1 };
    return {
      "Chandy and Lamport": {
        protocol: snapshot.chandyLamport(few),
        options: anyOrder(3, 2, fifo),
        mutants: snapshotMutants(few),
        symmetry: others,
      },
    };
  },
  "stable-storage": (size) => ({
    election: {
      protocol: election(),
      options: anyOrder(3, 1 + size, restarts),
      mutants: electionMutants,
      symmetry: all,
    },
    bank: {
      protocol: bank(),
      options: anyOrder(2, 2 + size, { ...restarts, storage: torn() }),
      mutants: bankMutants,
    },
  }),
  transfer(size) {
    const repeating = (isFifo: boolean) =>
      anyOrder(
        2,
        2 + size,
        { links: links({ loss: 0, duplication: 0, fifo: isFifo }) },
        { bounds: { duplicates: 1 } },
      );
    const within = (nodes: readonly { state: { attempt?: number } }[]) =>
      nodes.every(({ state }) => (state.attempt ?? 0) <= 2);
    const crashing = anyOrder(2, 1 + size, { ...restarts, ...fifo }, { bounds: { within } });
    const items = { items: 2 };
    return {
      "stop-and-wait": {
        protocol: transfer.stopAndWait(items),
        options: repeating(false),
        mutants: stopAndWaitMutants(items),
      },
      "alternating bit": { protocol: transfer.alternatingBit(items), options: repeating(true) },
      "alternating bit on disk": {
        protocol: transfer.alternatingBit({ ...items, durable: true }),
        options: crashing,
        mutants: crashMutants(),
      },
      hops: {
        protocol: transfer.hops({ packets: 1 }),
        options: anyOrder(3, 1 + size),
        mutants: hopMutants({ packets: 1 }),
      },
      "file transfer": {
        protocol: transfer.fileTransfer(),
        options: anyOrder(2, 1 + size),
        mutants: fileTransferMutants(),
      },
      "work queue": {
        protocol: transfer.workQueue(transfer.remember, { durable: true }),
        options: crashing,
        mutants: workQueueMutants(),
      },
    };
  },
  "two-generals": (size) => ({
    generals: {
      protocol: twoGenerals({ letters: 3 + size }),
      options: anyOrder(2, 3, lossy),
      mutants: generalMutants(),
    },
    payments: {
      protocol: payments({ keyOf: String, charge: (account) => account }),
      options: anyOrder(2, 1 + size),
    },
  }),
  wars: () => ({
    "partial quorums": {
      protocol: partialQuorums({ r: 2, w: 2 }),
      options: anyOrder(["coordinator", "A", "B", "C"], 2),
      mutants: partialQuorumMutants({ r: 2, w: 2 }),
      symmetry: all,
    },
  }),
};
