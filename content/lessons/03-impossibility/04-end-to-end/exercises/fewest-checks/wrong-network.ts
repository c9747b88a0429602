/**
 * A file still arrives damaged, and nobody notices. Look at the execution. Where was the file damaged, and which
 * of your checks covers this place?
 */
import { type Check } from "lightcone/protocols/transfer";

const checks: readonly Check[] = ["link", "transport"];
