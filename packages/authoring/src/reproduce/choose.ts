import { effortOf, type Claim, type Parameters } from "@lightcone/protocols/claim";
import { didYouMean } from "@lightcone/mdx";

export const noClaims = "This course has no claims. Export them from `claims.ts`, beside course.json.";

/** The claims with this id or, if there are none, those of this model, or those whose ids begin with the text. An error message if nothing matches. */
export function chosen(claims: readonly Claim[], prefix: string | null): readonly Claim[] | string {
  if (prefix === null) return claims;
  if (claims.length === 0) return noClaims;
  const ways: readonly ((id: string) => boolean)[] = [
    (id) => id === prefix,
    (id) => id.startsWith(`${prefix}.`),
    (id) => id.startsWith(prefix),
  ];
  const found = ways.map((way) => claims.filter(({ id }) => way(id))).find(({ length }) => length > 0);
  if (found) return found;
  const models = [...new Set(claims.map(({ id }) => id.slice(0, id.indexOf("."))))];
  const known = prefix.includes(".") ? claims.map(({ id }) => id) : models;
  return `There is no claim or model "${prefix}". ${didYouMean(prefix, known)}The models are ${models.join(", ")}.`;
}

/** A claim, and the changed values of its parameters. */
export type Asked = { readonly claim: Claim; readonly changed: Parameters };

/** The claims that have all these parameters, whose names are in kebab-case. An error message if there are none. */
export function withParameters(
  claims: readonly Claim[],
  written: Readonly<Record<string, string>>,
): readonly Asked[] | string {
  const names = Object.keys(written);
  const known = [...new Set(claims.flatMap(({ defaults }) => Object.keys(defaults)))];
  const unknown = names.find((name) => !known.some((each) => kebab(each) === name));
  if (unknown !== undefined) {
    const options = known.map(kebab);
    return `There is no parameter --${unknown}. ${didYouMean(unknown, options)}The parameters are ${options.map((name) => `--${name}`).join(", ")}.`;
  }
  const asked: Asked[] = [];
  let mistake: string | null = null;
  for (const claim of claims) {
    const keys = names.map((name) => Object.keys(claim.defaults).find((each) => kebab(each) === name));
    if (keys.some((key) => key === undefined)) continue;
    const changed: Record<string, number | string> = {};
    keys.forEach((key, place) => {
      const value = typed(written[names[place]!]!, claim.defaults[key!]!);
      if (value === null)
        mistake = `--${names[place]} must be a number, but it is "${written[names[place]!]}".`;
      else changed[key!] = value;
    });
    asked.push({ claim, changed });
  }
  if (mistake !== null) return mistake;
  return asked.length > 0
    ? asked
    : `No claim has all of these parameters: ${names.map((name) => `--${name}`).join(", ")}. Remove some.`;
}

/** Whether the changed parameters influence only the effort, such as the number of seeds. The published figures then still apply. */
export const isOnlyEffort = ({ claim, changed }: Asked): boolean =>
  Object.keys(changed).every((name) => effortOf(claim).includes(name));

/** The published figures for these parameters, by their names. */
export function publishedAt({ claim, changed }: Asked): Readonly<Record<string, number>> {
  const effort = effortOf(claim);
  const asked: Parameters = { ...claim.defaults, ...changed };
  const matching = claim.published.filter(({ at }) => {
    const full: Parameters = { ...claim.defaults, ...at };
    return Object.keys(full).every((name) => effort.includes(name) || full[name] === asked[name]);
  });
  return Object.assign({}, ...matching.map(({ figures }) => figures)) as Record<string, number>;
}

/** The option for a parameter: `looks-again` for "looks again", `mean-delay` for `meanDelay`. */
const kebab = (name: string) =>
  name
    .replace(/([a-z0-9])([A-Z])/g, "$1-$2")
    .replaceAll(" ", "-")
    .toLowerCase();

/** A value with the type of the default; null if it should be a number but is not. */
function typed(written: string, standard: number | string): number | string | null {
  if (typeof standard === "string") return written;
  const number = Number(written);
  return written.trim() === "" || !Number.isFinite(number) ? null : number;
}
