/** Maelstrom's protocol: one JSON object on each line. */

export type Body = { readonly type?: unknown; readonly [field: string]: unknown };

export type Message = { readonly src: string; readonly dest: string; readonly body: Body };
