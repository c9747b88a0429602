import { judge } from "lightcone/checkers/judge";

judge(checksOfRetries(getWithin));
