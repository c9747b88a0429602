/**
 * The leader gives up during the outage. Which setting decides how long it keeps trying, and does one
 * more attempt fit in after the outage?
 */
// All three are in seconds.
const settings: Settings = { leaseDuration: 45, renewDeadline: 10, retryPeriod: 2 };
