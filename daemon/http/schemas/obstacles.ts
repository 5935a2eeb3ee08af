// What stands between a person and a print, as the API shows it.
import { z } from "zod";
import { moneyOut, optionalFlag } from "./shapes.ts";

const obstacle = z
  .object({
    code: z.string().describe("The code of the refusal."),
    sentence: z.string(),
    isQuestion: optionalFlag.describe("Whoever releases the job can answer it."),
    isColor: optionalFlag.describe("It is lifted by printing in black."),
    missing: moneyOut.exactOptional().describe("The credit that must be added."),
    remedy: z
      .enum(["credit", "approval", "budget", "suspension", "quota", "right", "rule", "hours", "queue"])
      .exactOptional()
      .describe("What an operator can change to lift it."),
  })
  .meta({ id: "Obstacle" });
export type ObstacleView = z.output<typeof obstacle>;

export const obstacleList = z
  .array(obstacle)
  .exactOptional()
  .describe("Everything that keeps the job from printing. Missing credit comes last.");
