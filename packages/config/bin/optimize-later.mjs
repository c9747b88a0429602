/**
 * The flags with which Node optimizes only the hottest functions. Tests and the lint run much code briefly, and optimizing
 * all of it takes a fifth of their processor time. Node does not start with a flag that its V8 has dropped.
 */
export const optimizeLater = process.versions.node.startsWith("20.") ? ["--interrupt-budget=1000000"] : [];
