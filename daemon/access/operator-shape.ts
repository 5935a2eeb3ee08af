// The shape of an operator whom one box names to another.
import { z } from "zod";
import type { Actor } from "#domain/access/actor.ts";
import type { UserId } from "#domain/ids.ts";
import { storedText } from "#runtime/formats/json-file.ts";

/** It admits no other kind of actor, because only an operator's permissions are checked. */
export const operatorShape: z.ZodType<Actor> = z.object({
  kind: z.literal("operator"),
  name: z.string(),
  user: storedText<UserId>().exactOptional(),
});
