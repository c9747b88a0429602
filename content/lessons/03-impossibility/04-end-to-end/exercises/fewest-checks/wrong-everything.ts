/**
 * The transfer is correct and cheap, but some of your checks are not needed. Remove one check at a time. Which
 * requirement fails then, if any?
 */
import { type Check } from "lightcone/protocols/transfer";

const checks: readonly Check[] = ["disk", "link", "transport", "ends"];
