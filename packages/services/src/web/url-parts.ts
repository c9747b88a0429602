/** Splits a URL into its parts, by section 4.4 of the URL Standard. URLs of files are refused. */
import { unsupported } from "../running.ts";
import { hostOf } from "./url-host.ts";
import { percentEncoded } from "./utf8.ts";

type Authority = { username: string; password: string; hostname: string | null; port: string };

/** `search` and `hash` include their signs, so an empty query differs from none. */
export type Parts = Authority & { protocol: string; pathname: string; search: string; hash: string };

const usualPorts: Readonly<Record<string, number>> = {
  "http:": 80,
  "https:": 443,
  "ws:": 80,
  "wss:": 443,
  "ftp:": 21,
};
const noAuthority: Authority = { username: "", password: "", hostname: null, port: "" };

export const isSpecial = (protocol: string): boolean => protocol in usualPorts;

/** Whether the path is one piece, as in mailto:ann@example.com. */
export const isOpaque = ({ hostname, pathname }: Parts): boolean =>
  hostname === null && !pathname.startsWith("/");

export const withoutBreaks = (text: string): string => String(text).replace(/[\t\n\r]/g, "");

export const withSlashes = (text: string, protocol: string): string =>
  isSpecial(protocol) ? text.replaceAll("\\", "/") : text;

export const credentialOf = (text: string): string => percentEncoded(String(text), /[^\w!$%&'()*+,.~-]/gu);

export const searchOf = (text: string, protocol: string): string =>
  percentEncoded(text, isSpecial(protocol) ? /[^!-~]|["#<>']/gu : /[^!-~]|["#<>]/gu);

export const hashOf = (text: string): string => percentEncoded(text, /[^!-~]|["<>`]/gu);

export function portOf(digits: string, protocol: string): string | null {
  if (digits === "" || Number(digits) === usualPorts[protocol]) return "";
  return Number(digits) < 65_536 ? String(Number(digits)) : null;
}

export function pathOf(text: string, protocol: string): string {
  if (text === "" && !isSpecial(protocol)) return "";
  const kept: string[] = [];
  const segments = percentEncoded(text.replace(/^\//, ""), /[^!-~]|["#<>?^`{}]/gu).split("/");
  for (const [place, segment] of segments.entries()) {
    const dots = segment.replace(/%2e/gi, ".");
    if (dots === "..") kept.pop();
    if (dots !== "." && dots !== "..") kept.push(segment);
    else if (place === segments.length - 1) kept.push("");
  }
  return `/${kept.join("/")}`;
}

function authorityOf(text: string, protocol: string): Authority | null {
  const at = text.lastIndexOf("@");
  const [, username = "", password = ""] = /^([^:]*):?(.*)@$/s.exec(text.slice(0, at + 1)) ?? [];
  const [, host = "", digits = ""] = /^(.*?)(?::(\d*))?$/s.exec(text.slice(at + 1))!;
  const hostname = hostOf(host, isSpecial(protocol));
  const port = portOf(digits, protocol);
  if (hostname === null || port === null || (host === "" && text !== "")) return null;
  return { username: credentialOf(username), password: credentialOf(password), hostname, port };
}

/** Null if the URL is invalid. */
export function partsOf(given: string, base: Parts | null): Parts | null {
  const text = withoutBreaks(given).replace(/^[\0- ]+|[\0- ]+$/g, "");
  const [, scheme, middle = "", search = "", hash = ""] =
    /^([a-z][a-z\d+.-]*:)?([^?#]*)(\?[^#]*)?(#.*)?$/is.exec(text)!;
  const protocol = scheme?.toLowerCase() ?? base?.protocol;
  if (protocol === undefined) return null;
  if (protocol === "file:") unsupported("the URL of a file", "Keep data in the store.");
  const rest = withSlashes(middle, protocol);
  const partsWith = (
    { username, password, hostname, port }: Authority,
    pathname: string,
    query = search,
  ): Parts => ({
    protocol,
    username,
    password,
    hostname,
    port,
    pathname,
    search: searchOf(query, protocol),
    hash: hashOf(hash),
  });

  const isRelative = base?.protocol === protocol && (scheme === undefined || isSpecial(protocol));
  if (isRelative && isOpaque(base) && !text.startsWith("#")) return null;
  if (isRelative && rest === "") return partsWith(base, base.pathname, search || base.search);
  if (isRelative && !rest.startsWith("//")) {
    const folder = rest.startsWith("/") ? "" : base.pathname.replace(/[^/]*$/, "");
    return partsWith(base, pathOf(folder + rest, protocol));
  }
  const [, host, path = ""] =
    (isSpecial(protocol) ? /^\/*([^/]*)(.*)$/s : /^\/\/([^/]*)(.*)$/s).exec(rest) ?? [];
  if (host === undefined)
    return partsWith(
      noAuthority,
      rest.startsWith("/") ? pathOf(rest, protocol) : percentEncoded(rest, /[^ -~]| $/gu),
    );
  const authority = authorityOf(host, protocol);
  return authority && partsWith(authority, pathOf(path, protocol));
}
