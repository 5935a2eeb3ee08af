// Helpers for tests of what pages say about people: sites with several people and printers, and real prints in them.
import type { CommandId, PrinterName, UserId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { GroupCard } from "#domain/limits/group-overview.ts";
import { finishAtOnce } from "#domain/long-work.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { People } from "#state/people/people.ts";
import { answerQuery } from "#state/queries.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { operator as by, colorCapabilities, hall, pages } from "../school.ts";
import type { World } from "../world.ts";
import { sendJob, settle, tryRelease } from "./counted-jobs.ts";

/** The person's id is also their login. */
export function addPerson(
  world: World,
  login: string,
  change: Command<"change-user">["change"],
  credit = 0,
): UserId {
  const user = login as UserId;
  world.must({ name: "add-user", by, user, login, displayName: login, limited: true });
  world.must({ name: "change-user", by, user, change });
  if (credit > 0)
    world.must({
      name: "top-up",
      by,
      id: `c-${login}` as CommandId,
      user,
      amount: money(credit),
      reason: "cash",
    });
  return user;
}

/** Adds a colour printer to the school's queue. */
export function addPrinter(
  world: World,
  name: string,
  more: Partial<Command<"set-printer">> = {},
): PrinterName {
  const printer = name as PrinterName;
  world.must({ name: "set-printer", by, printer, uri: `folder:/paper/${name}`, ...more });
  world.must({ name: "report-printer", by, printer, capabilities: colorCapabilities });
  const printers = [...new Set([...(world.reader.get(keys.queue(pages))?.printers ?? []), printer])];
  world.must({
    name: "set-queue",
    by,
    makeDefault: true,
    queue: { name: pages, mode: "pull", printers, leastStrength: "named", tell: "auto" },
  });
  return printer;
}

export const readWithPeople = ({ reader }: World): StateReader => ({
  ...reader,
  people: new People(reader).index,
});

export const readCards = (state: StateReader): readonly GroupCard[] =>
  finishAtOnce(answerQuery({ name: "group-overview" }, state)).cards;

export interface RealPrint extends Pick<Job, "purse" | "activity"> {
  readonly printer?: PrinterName;
  readonly black?: number;
  readonly color?: number;
}

/** Sends, reserves and settles a job. Returns its reservation, or the refusal. */
export function printAs(
  world: World,
  user: UserId,
  { printer = hall, color = 0, black = color ? 0 : 1, ...named }: RealPrint = {},
) {
  const job = sendJob(world, black, color, {
    sender: { strength: "proven", user, named: user, address: "" },
    ...named,
  });
  const held = tryRelease(world, job, { by, printer });
  if (!isRefusal(held)) settle(world, held.id, black + color);
  return held;
}
