/** The values that each option takes, for `checkedOptions`. */

export const tcpOptions = { users: "object", mss: "number", bufferBytes: "number", mslMs: "number" } as const;
