/** Distinguishes the author of a course from guests. As in Jupyter, the printed address has a token, which the browser keeps as a cookie. */
import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";

export const createToken = (): string => randomBytes(24).toString("hex");

export const isToken = (text: string): boolean => /^[0-9a-f]{48}$/.test(text);

export const howToGetAccess = "open the address that “lightcone dev” has printed, including its token";

const cookieSeconds = 365 * 24 * 60 * 60;

const hash = (text: string) => createHash("sha256").update(text).digest();

export type Access = ReturnType<typeof createAccess>;

export function createAccess(token: string) {
  const expected = hash(token);
  const matches = (given: string) => timingSafeEqual(hash(given), expected);
  // All ports of a host share their cookies, so each token needs a name of its own.
  const prefix = `lightcone-dev-${expected.toString("hex", 0, 6)}=`;
  const cookie = prefix + token;

  return {
    /** The header `Cookie` of the author's requests. */
    cookie,

    addToken: (url: string) => `${url}?token=${token}`,

    isAuthor(request: IncomingMessage): boolean {
      const cookies = request.headers.cookie?.split(/;\s*/) ?? [];
      const hasToken = cookies.some((each) => each.startsWith(prefix) && matches(each.slice(prefix.length)));
      return hasToken && isFromOwnMachine(request);
    },

    /** Redirects an address with a token to the one without it, and sets the cookie if the token is right. Returns whether it has answered. */
    signIn(request: IncomingMessage, response: ServerResponse): boolean {
      const url = new URL(request.url ?? "/", "http://host");
      const given = url.searchParams.get("token");
      if (given === null) return false;
      if (matches(given) && isFromOwnMachine(request))
        response.setHeader(
          "Set-Cookie",
          `${cookie}; Path=/; Max-Age=${cookieSeconds}; HttpOnly; SameSite=Lax`,
        );
      url.searchParams.delete("token");
      const path = url.pathname.replace(/^\/+/, "/"); // two slashes would name another host
      response.writeHead(303, { Location: path + url.search, "Cache-Control": "no-store" }).end();
      return true;
    },
  };
}

/**
 * Whether a request comes straight from this machine, for the server's own address. The peer and the forwarding headers exclude other
 * machines, also through a tunnel. The host excludes a site whose name leads to this machine.
 */
function isFromOwnMachine({ headers, socket }: IncomingMessage): boolean {
  if (socket.remoteAddress !== "127.0.0.1") return false;
  const isOwnHost = ["localhost", "127.0.0.1"].some(
    (name) => new URL(`http://${name}:${socket.localPort}`).host === headers.host,
  );
  const isForwarded = Object.keys(headers).some((name) => /^(?:forwarded|via|x-forwarded-.*)$/.test(name));
  return isOwnHost && !isForwarded;
}
