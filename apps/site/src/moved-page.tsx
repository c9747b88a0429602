/** Leads an old address to its new place. A server never sees the anchor of an address, so a script follows it. */
import { siteMessages } from "@lightcone/base";
import { messagesOf, type Translated } from "@lightcone/components/messages";
import type { Metadata } from "next";
import { address } from "./address.ts";
import { Frame } from "./frame.tsx";

/** The address of a page, and the anchors that have moved there. */
export type Target = readonly [address: string, anchors: readonly string[]];

/** The main successor of a page, and the other pages that have parts of it. */
export type Move = {
  readonly path: `/${string}`;
  readonly title: string;
  readonly targets: readonly Target[];
};

export const movedMetadata = ({ path, title }: Move): Metadata => ({
  title,
  robots: { index: false },
  alternates: { canonical: address(path) },
});

/** The page at an old address. The link and the refresh are for browsers without scripts. */
export function MovedPage({
  kind,
  path,
  title,
  targets,
  translation,
}: Move & Translated & { readonly kind: "lesson" | "guide" }) {
  const t = messagesOf(siteMessages, translation);
  return (
    <Frame mark={t.mark()} path={path} title={title}>
      <FollowAnchor targets={targets} otherwise={address(path)} />
      <noscript>
        <meta httpEquiv="refresh" content={`0; url=${address(path)}`} />
      </noscript>
      <div className="plain">
        <h1>{kind === "lesson" ? t.node("moved") : "This guide has moved"}</h1>
        <p>{t.node("newAddress", { link: <a href={address(path)}>{title}</a> })}</p>
      </div>
    </Frame>
  );
}

/** Opens the first target that has the anchor of the address. `otherwise` is the address for all other anchors; null to stay. */
export function FollowAnchor({
  targets,
  otherwise,
}: {
  readonly targets: readonly Target[];
  readonly otherwise: string | null;
}) {
  // JSON may contain `</script>` or `<!--`.
  const data = JSON.stringify([targets, otherwise]).replaceAll("<", "\\u003c");
  return <script dangerouslySetInnerHTML={{ __html: `(${follow})(${data})` }} />;
}

/** In plain JavaScript, because it runs in the page as it is. The policy of the page allows it by its hash. */
const follow = `([moved,otherwise])=>{const go=()=>{let a="";try{a=decodeURIComponent(location.hash.slice(1))}catch{}
a=a.replace(/^slide=([^./]+).*/,"$1").replace(/^(drill-.+)[.][0-9]+$/,"$1");
const to=moved.find(([,anchors])=>anchors.includes(a))?.[0]??otherwise;if(to)location.replace(to+location.search+location.hash)};
go();addEventListener("hashchange",go)}`;
