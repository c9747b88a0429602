/**
 * The file is correct, but the transfer is expensive. If the first link damages a copy, four more links carry it
 * before anybody notices. Which check would notice the damage where it happens?
 */
import { type Check } from "lightcone/protocols/transfer";

const checks: readonly Check[] = ["ends"];
