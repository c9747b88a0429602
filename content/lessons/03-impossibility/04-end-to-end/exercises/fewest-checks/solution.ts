import { type Check } from "lightcone/protocols/transfer";

// The ends make the transfer correct. The links make it cheap, because they cause most of the damage and notice it at once.
const checks: readonly Check[] = ["ends", "link"];
