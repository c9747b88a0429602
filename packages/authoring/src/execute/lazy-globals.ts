import { promiseHooks } from "node:v8";

/**
 * Node loads global classes such as `Headers` at their first use, and their modules need globals that cells do not have. So
 * a thread loads them all before it prepares its realm.
 *
 * Loading can start work in the background: the HTTP client compiles its parser, which fails once `WebAssembly` is hidden.
 * No cell needs that work or is to blame for it, so its rejections are ignored. Waiting for it could take forever.
 */
export function loadLazyGlobals(realm: object = globalThis): void {
  // Reading other globals, such as `localStorage`, may print a warning or throw.
  const classes = Object.getOwnPropertyNames(realm).filter((name) => /^[A-Z]/.test(name));
  const started: Promise<unknown>[] = [];
  const stopListening = promiseHooks.onInit((promise) => started.push(promise));
  try {
    for (const name of classes) Reflect.get(realm, name);
  } finally {
    stopListening();
  }
  void Promise.allSettled(started);
}
