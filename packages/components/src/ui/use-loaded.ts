import { useEffect, useState } from "react";

/** Loads a module when it is needed. Null until then, "failed" if it could not be loaded. */
export function useLoaded<T>(isNeeded: boolean, load: () => Promise<T>): T | "failed" | null {
  const [loaded, setLoaded] = useState<{ readonly module: T | "failed" } | null>(null);
  useEffect(() => {
    if (!isNeeded) return;
    let isGone = false;
    load()
      .catch(() => "failed" as const)
      .then((module) => isGone || setLoaded({ module }));
    return () => void (isGone = true);
    // `load` is not a dependency: it always loads the same module.
  }, [isNeeded]);
  return isNeeded ? (loaded?.module ?? null) : null;
}
