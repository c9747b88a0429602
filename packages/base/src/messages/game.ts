/** What the page says about moves, searches and second rounds. */
export const gameMessages = {
  name: "game",
  isComposed: true,
  english: {
    // Notices
    noLongerPossible: "That move is no longer possible.",
    rewound: "The scene went back for your move. To move later, first choose a step with Pause or Next.",
    switchedRun: "You can change one run at a time, so your moves in the other run were undone.",
    eventOfOriginal: "That event belongs to the run without these moves. Start again to see it.",
    beyondModel: "Beyond the model: {faults}",
    twoFaults: "{first} and {second}",
    nodesFail: "nodes fail",
    messagesGetLost: "messages get lost",
    messagesRepeat: "messages arrive twice",

    // Endings of the opponent's plays
    yourAttackFails: "Your attack no longer works.",
    attackFails: "The attack no longer works.",
    missesDuty: "Your code misses a requirement: {duty}",
    noVerdict: "This play has no verdict.",
    opponentWins: "The opponent wins.",
    reachesGoal: "That reaches the goal.",

    // The values of {moves} and {how}
    oneMove: "one move",
    twoMoves: "two moves",
    threeMoves: "three moves",
    fourMoves: "four moves",
    fiveMoves: "five moves",
    manyMoves: "{count} moves",
    inMoves: "in {moves}",
    inMovesWith: "in {moves} with {values}",
    withValues: "with {values}",
    withoutMove: "without a move",
    inputAt: "“{label}” at {value}",
    toggleOn: "“{label}” turned on",
    toggleOff: "“{label}” turned off",
    quoted: "“{text}”",

    // Searches and their verdicts
    attacking: "The opponent is attacking your code…",
    searching: "Searching for a way to win…",
    settingOf: "setting {number} of {total}",
    runOf: "run {number} of {total}",
    playsTried: { one: "{count} play tried", other: "{count} plays tried" },
    searchStopped: "The search was stopped before it had a result.",
    noWin: "The search found no way to win.",
    searchFailed: "The search failed.",
    searchFailedWith: "The search failed with {values}.",
    codeIsIdle: "Your code does not do its job.",
    codeThrew: "The opponent made the code throw {how}.",
    codeLost: "Your code lost {how}.",
    otherSeed:
      "The code draws random numbers, and the opponent chose seed {seed} for this play. Your own plays get other numbers.",
    solutionWins: "This solution wins {how}.",
    cannotJudge: "This play cannot be judged.",
    whyUnjudged: "The goal cannot read the states of this run.",
    tooManyEvents: "The run is too long to be judged: it has more than {count} events.",
    lookForLoop: "Look for a loop that never ends.",
    tooMuchData:
      "The run is too large to be judged: its states and messages have more than {count} characters.",
    lookForData: "Send and store less data, and look for a loop that retries too early or without end.",
    hintHeading: "Hint:",
    tryValue: "Try another value of “{label}”.",
    firstMove: "From the start, one winning play begins with: {move}.",
    needsNoMove: "The run reaches the goal without a move.",
    needsNoChange: "The run reaches the goal without a move if the inputs keep their first values.",

    // Second rounds
    secondRound: "Second round:",
    repairInExercise: "Repair the code, so that no attack works.",
    repairHeld: "Your repair held.",
    noAttack: "The opponent found no attack.",
    impossibleAttack:
      "One of its attacks needs the move “{move}”, which was not possible. Keep the game’s model, and the names of its nodes and messages.",
    exerciseDecides:
      "This game tries only some cases, so wrong code can survive it. The second round is decided by the exercise.",
    noMovePossible: "No move was possible, so this says nothing about your code.",
    provesNothing: "That proves nothing: your code may still be wrong, or may not do its job.",
    longerSearch: "A longer search might find one.",
    theoremHolds: "The search is limited, and the theorem still holds.",
    mayNeedMore:
      "An attack on your code may need more than {moves}, or longer delays or runs than this game offers.",
    yourAttack: "your own attack",
    authorsAttack: "an attack that broke the original code",
    replays: "The scene shows how this code handles {attack}.",
    replaysWithout: {
      one: "The scene shows how this code handles {attack}, without {moves}, which is no longer possible.",
      other: "The scene shows how this code handles {attack}, without {moves}, which are no longer possible.",
    },
    skippedMoves: "{count} of its moves",

    // What a search has tried
    allSettings: {
      one: "The search tried all {count} setting of {inputs}.",
      other: "The search tried all {count} settings of {inputs}.",
    },
    someSettings: {
      one: "The search tried a sample of {count} setting of {inputs}.",
      other: "The search tried a sample of {count} settings of {inputs}.",
    },
    solutionFails: "The known solution does not win.",
    horizon: "Each run could go on for at least {time} after its first move.",
    searchFinished: "The search finished.",
    searchAtLimit: "The search stopped at its limit, so other plays remain.",
    triedSeeds: {
      one: "The code draws random numbers, so the opponent also tried some plays with {count} other seed.",
      other: "The code draws random numbers, so the opponent also tried some plays with {count} other seeds.",
    },
    plays: { one: "{count} play", other: "{count} plays" },
    events: { one: "{count} event", other: "{count} events" },
    allPlaysUpTo: "{plays} (all of up to {moves})",
    triedAttacks:
      "The opponent tried {plays} of this round’s attacks, and varied their timing. That took {spent}, and its limit is {limit}.",
    triedMoves: "The opponent tried {plays} with moves at any step.",
    triedButtons: "The opponent tried {plays} with moves at any step, and {others} with the buttons alone.",
  },
} as const;
