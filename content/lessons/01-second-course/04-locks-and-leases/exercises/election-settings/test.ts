import { fails, judge } from "lightcone/checkers/judge";
import { crash, partition } from "lightcone/simulation";

const { leaseDuration: _lease, renewDeadline: _deadline, retryPeriod: _retry } = settings;
const _isUsable = _retry >= 2 && _lease > _deadline && _deadline > 1.2 * _retry;
const _unusable = "This can't be tested until the first two checks pass.";

/** A renews for the second time at about this moment, in ms. */
const _renewalMs = 2_000 * _retry + 70;

judge({
  "the retry period is at least 2 s": () => _retry >= 2 || `It is ${_retry} s.`,

  "the library accepts the settings": () =>
    (_lease > _deadline && _deadline > 1.2 * _retry) ||
    "It requires leaseDuration > renewDeadline > 1.2 × retryPeriod.",

  "the leader keeps its role through an outage of 30 s": () => {
    if (!_isUsable) return _unusable;
    for (const shiftMs of [-100, 100, 1_000]) {
      const atMs = _renewalMs + shiftMs;
      const outage = partition({ isolate: "api" }, { atMs, forMs: 30_000 });
      const { changes } = elect(settings, [outage], atMs / 1_000 + 32 + _retry);
      const change = changes[1];
      if (change)
        return fails(
          `The outage starts at ${(atMs / 1_000).toFixed(1)} s. At ${change.at.toFixed(1)} s, ${change.node} ${change.role === "leads" ? "takes over" : "gives up"}.`,
          { reason: change.role },
        );
    }
    return true;
  },

  "a leader that is cut off stops before a candidate can start": () =>
    _retry + _deadline < _lease ||
    `The leader goes on for ${_retry + _deadline} s after its last renewal, and a candidate may take over after ${_lease} s.`,

  "B takes over within 60 s after a crash, in 12 runs": () => {
    if (!_isUsable) return _unusable;
    const atMs = _renewalMs + 100;
    for (let seed = 1; seed <= 12; seed++) {
      const { changes } = elect(settings, [crash("A", { atMs })], atMs / 1_000 + 60, seed);
      if (!changes.some(({ node }) => node === "B"))
        return `In run ${seed}, B is still waiting 60 s after A's crash.`;
    }
    return true;
  },
});
