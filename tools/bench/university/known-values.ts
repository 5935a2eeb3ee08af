// The value that causes the box the most work, for each field of a request, by the field's name.
import type { z } from "zod";
import { dayMs } from "#domain/time-units.ts";
import { systemClock } from "#runtime/clock.ts";
import type { ShortName } from "./caller.ts";
import { dayOf, historyDays } from "./furnish.ts";
import {
  activityOf,
  administrator,
  busiest,
  cardOf,
  departmentOf,
  groupOf,
  password,
  printerOf,
  queue,
  sites,
  terminalOf,
  tillOf,
} from "./size.ts";

const valuesByField: Readonly<Record<string, unknown>> = {
  login: busiest,
  user: busiest,
  about: busiest,
  printer: printerOf(0),
  printers: [printerOf(0)],
  waitsFor: printerOf(0),
  terminal: terminalOf(0),
  till: tillOf(0),
  queue,
  site: sites[0],
  group: groupOf(0),
  department: departmentOf(0),
  activity: activityOf(0),
  number: cardOf(0),
  report: "users",
  // Most names have this letter, so the search finds much.
  search: "e",
  text: "e",
  reason: "Benchmark",
  amount: 100,
  password,
  email: `${administrator}@university.example`,
};

/** What a help desk types: a card, an address, everybody's domain, common words, a receipt, a batch, a number. */
export const searchedTexts = [
  cardOf(0),
  `${busiest}@university.example`,
  "@university.example",
  "person e 1",
  `${tillOf(0)}-1`,
  "Batch 0",
  "1",
];

const kindsByPath = { groups: "group", departments: "department", activities: "activity", sites: "site" };

export function findKnownValue(
  field: string,
  schema: z.core.JSONSchema.JSONSchema,
  route: ShortName,
): unknown {
  const [, folder = ""] = route.split("/");
  if (field === "name" && route.includes("{kind}")) return activityOf(0);
  if (field === "kind" && route.includes("{kind}") && schema.enum?.includes("activity")) return "activity";
  if (field === "name" && folder in kindsByPath)
    return valuesByField[kindsByPath[folder as keyof typeof kindsByPath]];
  if (field === "from" && schema.format === "date") return dayOf(historyDays);
  if (field === "from" && schema.type === "integer") return systemClock.now() - historyDays * dayMs;
  if (field === "until") return dayOf(-30);
  if (field === "days") return schema.maximum;
  if (field === "year") return Number(dayOf(365).slice(0, 4));
  return valuesByField[field];
}
