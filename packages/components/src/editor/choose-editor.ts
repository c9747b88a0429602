import { isPresenting } from "../ui/presenting.ts";

/** Only Chromium reports these. The memory is in gigabytes. */
type Device = { readonly connection?: { readonly saveData?: boolean }; readonly deviceMemory?: number };

/** Whether the device may load Monaco with its compiler, which weigh several megabytes. */
export function canAffordCompiler(): boolean {
  const { connection, deviceMemory = 8 } = navigator as Device;
  return connection?.saveData !== true && deviceMemory > 2;
}

/** Whether to use the light editor. Monaco does not support touch screens, and misplaces its pop-ups on a scaled slide. */
export const prefersLightEditor = (): boolean =>
  !canAffordCompiler() || isPresenting() || matchMedia("(pointer: coarse)").matches;
