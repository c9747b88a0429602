/** Every process would send several requests per second. Keep `retryPeriod` at 2 s or more. */
// All three are in seconds.
const settings: Settings = { leaseDuration: 40, renewDeadline: 34, retryPeriod: 0.1 };
