/** Shows a component of the course as a part of the page's own React tree, so that it can contain text, cells and other components. */
import type { Bundle } from "@lightcone/lessons/load";
import * as React from "react";
import * as ReactDOM from "react-dom";
import * as runtime from "react/jsx-runtime";
import { bundlesOnServer } from "./on-server.ts";

const modules: Readonly<Record<string, object>> = {
  react: React,
  "react-dom": ReactDOM,
  "react/jsx-runtime": runtime,
};

type Components = Readonly<Record<string, React.ComponentType<React.PropsWithChildren>>>;

async function load(script: string): Promise<Components | null> {
  // A copy has no mark of an ES module, so `import React from "react"` gets all of it.
  const run = (evaluate: Bundle["evaluate"]) => evaluate((name) => ({ ...modules[name] })) as Components;
  if (typeof window === "undefined") return run(bundlesOnServer().get(script)!);
  try {
    return run((await import(/* turbopackIgnore: true */ script)).default);
  } catch (error) {
    reportError(error);
    return null;
  }
}

const loading = new Map<string, Promise<Components | null>>();

function loadOnce(script: string) {
  if (!loading.has(script)) loading.set(script, load(script));
  return loading.get(script)!;
}

type Props = React.PropsWithChildren<{
  readonly lightcone: { readonly script: string; readonly name: string };
}>;

/**
 * `Suspense` would let the server send the markup in a hidden element, which only a script shows. `Activity` does not, and it also
 * confines the repair to this component if the browser renders other markup than the server did.
 */
export default function OwnComponent({ lightcone: { script, name }, ...props }: Props) {
  const Own = React.use(loadOnce(script))?.[name];
  const instead = (
    <>
      <span role="alert" style={{ display: "block", color: "var(--danger)" }}>
        This part of the page ({name}) does not work. Reload the page to try again.
      </span>
      {props.children}
    </>
  );
  return (
    <React.Activity key={script}>
      <Guard instead={instead}>{Own ? <Own {...props} /> : instead}</Guard>
    </React.Activity>
  );
}

/** Keeps the rest of the lesson if a component throws. */
class Guard extends React.Component<React.PropsWithChildren<{ readonly instead: React.ReactNode }>> {
  override state = { hasFailed: false };

  static getDerivedStateFromError() {
    return { hasFailed: true };
  }

  override render() {
    return this.state.hasFailed ? this.props.instead : this.props.children;
  }
}
