/**
 * The bank does not execute a payment that it has never seen. Which entries of the table, if any, are
 * about this request?
 */
const decide: Decide = () => "wait";
