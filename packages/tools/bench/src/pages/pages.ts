/** Measures the cost of a lesson's first load: its HTML, its long tasks and its downloads. */
import type { Part } from "../part.ts";
import { type Case, compareSites, type Figures } from "../waits/compare-sites.ts";
import { desktop, type Device, inNewProfile, phone, type Tab } from "../waits/devices.ts";
import { blockingTime } from "./blocking.ts";
import { downloads } from "./downloads.ts";
import { htmlSizes } from "./html.ts";

/** The network is there to count the bytes. */
const countingDesktop: Device = { ...desktop, network: { roundTripMs: 10, kilobitsPerSecond: 100_000 } };

const on =
  (device: Device, visit: (tab: Tab) => Promise<Figures>): Case["measure"] =>
  (browser, { place }) =>
    inNewProfile(browser, place, device, visit);

const cases: readonly Case[] = [
  { title: "html of all lessons", isSize: true, measure: on(desktop, htmlSizes) },
  ...["system-models", "fallacies", "cap"].map((slug) => ({
    title: `blocking in ${slug}`,
    measure: on(phone, (tab) => blockingTime(tab, `lessons/${slug}/`)),
  })),
  ...["introduction", "cap", "raft"].map((slug) => ({
    title: `downloads of ${slug}`,
    isSize: true,
    measure: on(countingDesktop, (tab) => downloads(tab, `lessons/${slug}/`)),
  })),
];

export const pages: Part = (context) => compareSites("figure", cases, context);
