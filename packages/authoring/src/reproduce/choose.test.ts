import { describe, expect, test } from "vitest";
import { claims } from "../../test/fixtures/claimed/content/claims.ts";
import { chosen, isOnlyEffort, publishedAt, withParameters } from "./choose.ts";

const ids = (found: ReturnType<typeof chosen>) =>
  typeof found === "string" ? found : found.map(({ id }) => id);
const asked = (parameters: Record<string, string>) => {
  const found = withParameters(claims, parameters);
  return typeof found === "string" ? found : found.map(({ claim, changed }) => ({ id: claim.id, changed }));
};

describe("claims are chosen", () => {
  test("all, by id, by model, or by the beginning of the id", () => {
    expect(ids(chosen(claims, null))).toEqual(["coin.heads", "coin.edge"]);
    expect(ids(chosen(claims, "coin.edge"))).toEqual(["coin.edge"]);
    expect(ids(chosen(claims, "coin"))).toEqual(["coin.heads", "coin.edge"]);
    expect(ids(chosen(claims, "coin.h"))).toEqual(["coin.heads"]);
  });

  test("an unknown name gives the most similar one", () => {
    expect(chosen(claims, "cion")).toBe(
      'There is no claim or model "cion". Did you mean `coin`? The models are coin.',
    );
    expect(chosen(claims, "coin.haeds")).toContain("Did you mean `coin.heads`?");
  });
});

describe("parameters", () => {
  test("have the types of their defaults, and names in kebab-case", () => {
    expect(asked({ "mean-delay": "2", metal: "7" })).toEqual([
      { id: "coin.heads", changed: { meanDelay: 2, metal: "7" } },
    ]);
  });

  test("choose the claims that have all of them", () => {
    expect(asked({ sides: "4" })).toEqual([
      { id: "coin.heads", changed: { sides: 4 } },
      { id: "coin.edge", changed: { sides: 4 } },
    ]);
  });

  test("are rejected with advice if they are unknown or not numbers", () => {
    expect(asked({ side: "4" })).toBe(
      "There is no parameter --side. Did you mean `sides`? The parameters are --sides, --mean-delay, --metal, --trials.",
    );
    expect(asked({ sides: "four" })).toBe('--sides must be a number, but it is "four".');
    expect(asked({ sides: "" })).toBe('--sides must be a number, but it is "".');
  });

  test("may influence only the effort", () => {
    const [heads] = claims;
    expect(isOnlyEffort({ claim: heads!, changed: { trials: 9 } })).toBe(true);
    expect(isOnlyEffort({ claim: heads!, changed: { trials: 9, sides: 4 } })).toBe(false);
  });

  test("find the figures that were published for them, with any effort", () => {
    const [heads] = claims;
    expect(publishedAt({ claim: heads!, changed: { sides: 4, trials: 9 } })).toEqual({ share: 0.25 });
    expect(publishedAt({ claim: heads!, changed: { sides: 4, metal: "tin" } })).toEqual({});
    expect(publishedAt({ claim: heads!, changed: { sides: 3 } })).toEqual({});
  });
});
