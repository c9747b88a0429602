/** A node's name is its host name. */
import { hostOf } from "./web/url-host.ts";
import { URL } from "./web/url.ts";

/** The node that a URL's `hostname` names. A name in another script appears there as Punycode. */
export const nodeAt = (hostname: string, cluster: readonly string[]): string | undefined =>
  cluster.find((name) => name.toLowerCase() === hostname) ??
  cluster.find((name) => hostOf(name, true) === hostname);

/** Whether a request for this node can have a URL. */
export const isAddressable = (name: string): boolean => isHostName(name) || URL.canParse(`http://${name}/`);

export const isHostName = (name: string): boolean => hostOf(name, true) !== null;

export const adviceOnName = (name: string): string =>
  `The name of a service is the host in its address, but "${name}" cannot be a host. Begin the name with a letter, and use only letters, digits and hyphens, as in "web-shop".`;
