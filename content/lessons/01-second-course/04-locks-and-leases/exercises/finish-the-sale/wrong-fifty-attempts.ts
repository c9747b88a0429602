/**
 * A worker can stall any number of times, and for any length of time. What can end your loop, apart from a saved
 * sale?
 */
import { type Service } from "lightcone/services";

const sellUntilSaved: Service = async ({ self, report }) => {
  for (let attempt = 1; attempt <= 50; attempt++) {
    const lease = await fetch("http://lock/acquire", {
      method: "POST",
      body: self,
    });
    const { token } = await lease.json();
    const url = `http://store/count?token=${token}`;

    const read = await fetch(url);
    if (!read.ok) continue;
    const count = await read.json();
    report({ token, read: count });

    await new Promise((resolve) => setTimeout(resolve, 50));

    const body = JSON.stringify(count + 1);
    const write = await fetch(url, { method: "PUT", body });
    if (!write.ok) continue;
    report({ sold: true });

    await fetch(`http://lock/release?token=${token}`, {
      method: "POST",
    });
    return;
  }
};
