/** Every write passes through this server. What could an expiry protect you from? */
import { type Service } from "lightcone/services";

const priceApi: Service = () => {
  let cached: number | null = null;
  let version = 0;
  let untilMs = 0;

  return async (request) => {
    if (request.method === "PUT") {
      const body = await request.text();
      await fetch("http://db/price", { method: "PUT", body });
      cached = null;
      version++;
      return new Response("saved");
    }

    if (cached !== null && Date.now() < untilMs) return Response.json(cached);
    const versionAtMiss = version;
    const stored = await fetch("http://db/price");
    const price = await stored.json();
    if (version === versionAtMiss) {
      cached = price;
      untilMs = Date.now() + 60_000;
    }
    return Response.json(price);
  };
};
