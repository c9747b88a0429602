import { useTextLanguage } from "../../ui/page/language.tsx";

/** HTML made from the repository's own Markdown at build time, so it is trusted. */
export const Html = ({ html, className = "" }: { readonly html: string; readonly className?: string }) => (
  <div
    className={`lc-prose ${className}`}
    {...useTextLanguage()}
    dangerouslySetInnerHTML={{ __html: html.replaceAll("<code", '<code translate="no"') }}
  />
);
