import { ping } from "@lightcone/protocols/ping";
import { asynchronous, sweep, systemModel } from "@lightcone/simulation";

const options = { nodes: 3, model: systemModel({ timing: asynchronous() }), until: { timeMs: 200 } };

export const seeds = { from: 1, count: 100_000_000 };

export default ({ from, count }: typeof seeds) =>
  sweep(ping(), options, { from, count, measure: ({ metrics }) => ({ delivered: metrics.delivered }) });
