import type { LessonIR } from "@lightcone/lessons";
import { assetAddress } from "../assets.ts";
import { course } from "../content.ts";
import { OnDemand } from "./on-demand.tsx";
import { bundlesOnServer } from "./on-server.ts";

/** The components that a lesson imports, by their names in its text, and the link to their styles. */
export async function ownElements({ slug, components }: LessonIR) {
  const bundle = (await course()).bundles.get(slug);
  if (bundle === undefined || components === undefined) return { elements: {}, style: null };
  const script = assetAddress(bundle.script);
  bundlesOnServer().set(script, bundle.evaluate);
  const bound = (name: string) => (props: object) => <OnDemand {...props} lightcone={{ script, name }} />;
  const names = components.imports.flatMap((each) => each.names.map(({ local }) => local));
  return {
    elements: Object.fromEntries(names.map((name) => [name, bound(name)])),
    // With `precedence`, React would keep the old sheet after an author has saved a new one.
    style: bundle.style && <link rel="stylesheet" href={assetAddress(bundle.style)} />,
  };
}
