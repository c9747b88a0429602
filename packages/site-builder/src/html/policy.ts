/**
 * The content security policy of a page. A static export cannot use nonces, so the policy allows each inline script by the hash of
 * its text. Other inline scripts do not run, and no string may be evaluated as code.
 */
import { createHash } from "node:crypto";

/** The bodies of a page's inline scripts, in order. Blocks of JSON never run, and are left out. */
export function inlineScripts(html: string) {
  return [...html.matchAll(/<script\b([^>]*)>([\s\S]*?)<\/script>/gi)]
    .filter(([, attributes = ""]) => !/\ssrc\s*=|\stype="application\/json"/i.test(attributes))
    .map(([, , body = ""]) => body);
}

/** A script's source expression. */
export function scriptHash(body: string) {
  return `'sha256-${createHash("sha256").update(body, "utf8").digest("base64")}'`;
}

/** The policy under which a page runs with its own inline scripts. */
export function pagePolicy(html: string) {
  const hashes = [...new Set(inlineScripts(html).map(scriptHash))];
  const allowed = /<meta name="allowed-hosts" content="([\w .:-]+)"/.exec(html)?.[1]?.split(" ") ?? [];
  const hosts = allowed.map((host) => ` https://${host}`).join("");
  return [
    "default-src 'self'",
    ["script-src 'self'", ...hashes].join(" "),
    "style-src 'self' 'unsafe-inline'", // React writes style attributes, Monaco style elements
    `img-src 'self' data:${hosts}`,
    ...(hosts === "" ? [] : [`media-src 'self'${hosts}`]),
    "font-src 'self'",
    "worker-src 'self'",
    `frame-src 'self'${html.includes('<iframe src="https://') ? hosts : ""}`, // it also confines the sandbox
    "connect-src 'self'",
    "object-src 'none'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join("; ");
}

/** Adds the policy to a page, directly after the character set, so that it applies to everything that follows. */
export function withPolicy(html: string, policy: string) {
  if (html.includes('http-equiv="Content-Security-Policy"'))
    throw new Error("this page already has a policy");
  const charset = /<meta charset="?utf-8"?\s*\/?>/i.exec(html);
  if (!charset) throw new Error("this page declares no character set, and the policy must come after it");
  const at = charset.index + charset[0].length;
  return `${html.slice(0, at)}<meta http-equiv="Content-Security-Policy" content="${policy}"/>${html.slice(at)}`;
}
