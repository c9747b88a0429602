/** Shows a component of the course as a part of the page's own React tree, so that it can contain text, cells and other components. */
import { loadModule, NotLoaded, onDemand, type OnDemand } from "@lightcone/components/loading";
import type { OwnDrawingProps } from "@lightcone/components/own-drawing";
import type { Bundle } from "@lightcone/mdx/load";
import * as React from "react";
import * as ReactDOM from "react-dom";
import * as runtime from "react/jsx-runtime";
import { bundlesOnServer } from "./on-server.ts";
import { useAwaited } from "./use-awaited.ts";
import { ErrorBoundary } from "@lightcone/components/error-boundary";

const modules: Readonly<Record<string, object>> = {
  react: React,
  "react-dom": ReactDOM,
  "react/jsx-runtime": runtime,
};

type Components = Readonly<Record<string, React.ComponentType<React.PropsWithChildren>>>;

/** A bundle that throws has no components, and another download would not help. */
async function componentsIn(script: string): Promise<Components> {
  // A copy has no mark of an ES module, so `import React from "react"` gets all of it.
  const run = (evaluate: Bundle["evaluate"]) => evaluate((name) => ({ ...modules[name] })) as Components;
  if (typeof window === "undefined") return run(bundlesOnServer().get(script)!);
  const bundle = await loadModule<{ default: Bundle["evaluate"] }>(script);
  try {
    return run(bundle.default);
  } catch (error) {
    reportError(error);
    return {};
  }
}

const bundles = new Map<string, OnDemand<Components>>();

function bundleAt(script: string) {
  if (!bundles.has(script))
    bundles.set(
      script,
      onDemand(() => componentsIn(script)),
    );
  return bundles.get(script)!;
}

/** Only pages that read data load this code. */
const drawingCode = onDemand(() => import("@lightcone/components/own-drawing"));

function OwnDrawing(props: OwnDrawingProps) {
  const code = useAwaited(drawingCode);
  return code === null ? <NotLoaded /> : <code.OwnDrawing {...props} />;
}

type Source = { readonly script: string; readonly name: string };

type Props = React.PropsWithChildren<{
  readonly lightcone: Source & { readonly data?: Omit<OwnDrawingProps, "draw"> };
}>;

export default function OwnComponent({ lightcone: { script, name, data }, ...props }: Props) {
  if (data === undefined) return <Guarded {...props} lightcone={{ script, name }} />;
  if (name === "_Value") return <OwnDrawing {...data} draw={([text]) => text as string} />;
  const draw = (values: readonly unknown[]) => {
    const given = Object.fromEntries(data.reads.map(({ attribute }, place) => [attribute, values[place]]));
    return <Guarded {...props} {...given} lightcone={{ script, name, values }} />;
  };
  return <OwnDrawing {...data} draw={draw} />;
}

type GuardedProps = React.PropsWithChildren<{
  /** `values` are the data among the props. */
  readonly lightcone: Source & { readonly values?: readonly unknown[] };
}>;

const areSame = (some: readonly unknown[], others: readonly unknown[]) =>
  some.length === others.length && some.every((value, place) => value === others[place]);

/**
 * `Suspense` would let the server send the markup in a hidden element, which only a script shows. `Activity` does not, and it also
 * confines the repair to this component if the browser renders other markup than the server did.
 */
function Guarded({ lightcone: { script, name, values = [] }, ...props }: GuardedProps) {
  const components = useAwaited(bundleAt(script));
  const Own = components?.[name];
  const advice =
    Own && values.length > 0
      ? "cannot show this data. It tries again when you change the inputs or the code."
      : "does not work. Reload the page to try again.";
  const instead = (
    <>
      {components === null ? (
        <NotLoaded />
      ) : (
        <span role="alert" style={{ display: "block", color: "var(--danger)" }}>
          This part of the page ({name.replace(/\$\d+$/, "")}) {advice}
        </span>
      )}
      {props.children}
    </>
  );
  return (
    <React.Activity key={script}>
      <ErrorBoundary fallback={instead} resetKeys={values}>
        {Own ? <Unchanged Own={Own} props={props} /> : instead}
      </ErrorBoundary>
    </React.Activity>
  );
}

/** Every key that the reader types changes the state of the page, but seldom the data of a component. */
const Unchanged = React.memo(
  ({ Own, props }: { readonly Own: Components[string]; readonly props: object }) => <Own {...props} />,
  (before, now) =>
    before.Own === now.Own && areSame(Object.entries(before.props).flat(), Object.entries(now.props).flat()),
);
