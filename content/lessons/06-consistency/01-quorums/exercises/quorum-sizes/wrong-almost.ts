/**
 * With spinning disks, R + W = 3. So a read can still miss the write: the replica that it does not wait for may be
 * the only one that has it. This is rare, but possible. What would make it impossible, at the price of somewhat
 * slower reads?
 */
const disks = { r: 2, w: 1 };
const yammer = { r: 1, w: 3 };
