import { config } from "zod";

// Zod tests for `eval` when it creates a schema. The page's policy forbids that and would report the test.
config({ jitless: true });
