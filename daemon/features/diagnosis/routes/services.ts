// Routes that show and test the services that an administrator sets up, such as mail or backups.
import { z } from "zod";
import { tabTopics } from "#domain/boxes/place-kind.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { time } from "#http/schemas/shapes.ts";
import { findingCode } from "./status.ts";

export const serviceNames = [
  "mail",
  "directory",
  "sign-in",
  "library",
  "payment",
  "backup",
  "network",
  "mail-to-print",
  "guests",
  "vouchers",
  "copiers",
  "scans",
  "print-room",
  "updates",
] as const;
export type ServiceName = (typeof serviceNames)[number];

const facts = z.array(z.object({ label: z.string(), text: z.string() }));

const serviceView = z
  .object({
    name: z.enum(serviceNames),
    state: z
      .enum(["ready", "advice", "needs", "off"])
      .describe(
        "`advice` means that the service works but deserves a look, and `needs` that someone must act.",
      ),
    facts,
    finding: z
      .object({ code: findingCode, sentence: z.string() })
      .exactOptional()
      .describe("The most urgent problem of the service."),
    lacks: z
      .string()
      .exactOptional()
      .describe("What a service that is off still lacks, if somebody has begun to set it up."),
    canTest: z
      .boolean()
      .describe("False if the service is off, or if its current settings leave the box nothing to test."),
    test: z
      .object({ at: time, passed: z.boolean(), sentence: z.string() })
      .exactOptional()
      .describe(
        "The result of the last test on this box. It is absent if the tested settings have changed since.",
      ),
    read: facts
      .exactOptional()
      .describe("What a test read about a library card. Only the answer to that test has it."),
  })
  .meta({ id: "Service" });
export type ServiceView = z.output<typeof serviceView>;

export const serviceRoutes = defineRoutes("settings", {
  "GET /api/v1/services": {
    summary: {
      en: "Each service with its state and its last test. Contacts no other machine",
      fr: "Chaque service, son état et son dernier test. Ne contacte aucune autre machine",
    },
    ...usualSafeguards,
    permission: "settings.change",
    answer: z.object({ services: z.array(serviceView) }),
  },
  "GET /api/v1/unused-services": {
    summary: { en: "The services that are off", fr: "Les services désactivés" },
    ...usualSafeguards,
    permission: "console.open",
    answer: z.object({
      names: z.array(z.enum(serviceNames)),
      hiddenTabs: z
        .array(z.enum(tabTopics))
        .describe("The console's tabs that are hidden for this kind of establishment."),
      givesSlips: z
        .boolean()
        .describe(
          "False where every source of people keeps their passwords, so that the console proposes no slips.",
        ),
      holdsMoney: z
        .boolean()
        .describe(
          "Money has moved, or a budget, a till or vouchers are open. The console then shows them even where nothing is charged.",
        ),
    }),
  },
  "POST /api/v1/services/{name}/test": {
    summary: {
      en: "Test a service now, and keep the result",
      fr: "Tester un service maintenant, et garder le résultat",
    },
    ...usualSafeguards,
    permission: "settings.change",
    params: z.strictObject({ name: z.enum(serviceNames) }),
    body: z.strictObject({
      card: z
        .strictObject({ barcode: z.string().max(100), pin: z.string().max(255) })
        .exactOptional()
        .describe(
          "A patron to sign in at the library system. The box keeps neither the card nor what it reads.",
        ),
    }),
    answer: serviceView,
  },
});
