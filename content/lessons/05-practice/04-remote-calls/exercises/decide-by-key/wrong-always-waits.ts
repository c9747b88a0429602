/** This payment is new to the bank. Which entries of the table, if any, does your code take for a match? */
const decide: Decide = () => "wait";
