// The services that carry messages and documents: mail, printing by mail, copiers, scans and the print room.

import { unfetchedScanDays } from "#domain/jobs/scans/scan.ts";
import { refuse } from "#domain/refusal.ts";
import { buildTrialMail, describeMailProblem, findMailRemedy } from "#features/notifications/index.ts";
import { formatCount } from "#words/format.ts";
import { explainConnectionLine } from "#words/problems/connection-failure.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { say } from "#words/say.ts";
import type { DiagnosisContext } from "../service.ts";
import { fail, joinTitles, pass, type ServiceEntry } from "./service-entry.ts";

export const mail: ServiceEntry<DiagnosisContext> = {
  findings: ["mail-*"],
  isOn: ({ mailer }) => mailer.isSetUp,
  findLack: ({ config }) => (config.mail.server || config.mail.sender ? "service.lacks.server" : undefined),
  listFacts: ({ mailer, config }, language) => [
    ["service.fact.server", joinTitles(mailer.servers().map(({ server }) => ({ name: server })))],
    ["service.fact.sender", config.mail.sender ?? say(language, "service.none")],
    ["service.fact.waiting", formatCount(language, mailer.outlook().waiting)],
  ],
  planTest({ mailer, config }) {
    const to = config.mail.sender ?? config.mail.second.sender ?? config.mail.third.sender;
    if (to === undefined) return undefined;
    return {
      setup: { ...config.mail, anomalies: undefined },
      async run() {
        const failure = await mailer.attempt(buildTrialMail(to, config.language));
        return failure
          ? fail((language) =>
              say(language, "refused.mail-failed.remedy", {
                detail: describeMailProblem(language, failure),
                remedy: findMailRemedy(language, failure) ?? "",
              }).trim(),
            )
          : pass((language) => say(language, "mail.trial.done", { to }));
      },
    };
  },
};

export const mailToPrint: ServiceEntry<DiagnosisContext> = {
  findings: ["mailbox-*"],
  // Without an address, the ports take only scanners' mail.
  isOn: ({ config, mailbox }) =>
    mailbox.state() !== undefined ||
    (config.mailToPrint.address !== undefined &&
      (config.mailToPrint.listen ?? config.mailToPrint.listenTls) !== undefined),
  findLack: ({ config }) => (config.mailToPrint.address ? "service.lacks.mailbox" : undefined),
  listFacts: ({ config, mailbox }, language) => [
    ["service.fact.address", config.mailToPrint.address ?? say(language, "service.none")],
    ["service.fact.server", mailbox.state()?.server ?? say(language, "service.this-box")],
    ["service.fact.sender-check", config.mailToPrint.trustedService ?? say(language, "service.this-box")],
  ],
  planTest: ({ config, mailbox }) =>
    mailbox.state() && {
      setup: [config.mailToPrint, config.mail.oauth],
      async run() {
        const read = await mailbox.read(async () => true);
        if (!("failure" in read)) return pass((language) => say(language, "service.test.mailbox"));
        return fail(
          (language) =>
            explainConnectionLine(language, read.failure.told) ??
            say(language, "service.test.mailbox.failed", {
              detail: describeMailProblem(language, read.failure),
            }),
        );
      },
    },
};

export const copiers: ServiceEntry<DiagnosisContext> = {
  findings: ["copier-*"],
  isOn: ({ accounting }) => accounting.query({ name: "copiers" }).length > 0,
  listFacts({ accounting }, language) {
    const all = accounting.query({ name: "copiers" });
    const withTerminal = all.filter(({ terminal }) => terminal !== undefined).length;
    return [
      ["service.fact.copiers", joinTitles(all)],
      ["service.fact.number", formatCount(language, all.length)],
      ["service.fact.with-terminal", formatCount(language, withTerminal)],
    ];
  },
  planTest: () => undefined,
};

export const scans: ServiceEntry<DiagnosisContext> = {
  isOn: ({ accounting }) => accounting.query({ name: "scanning" }).scanners.length > 0,
  listFacts({ accounting, config }, language) {
    const { scanners, to } = accounting.query({ name: "scanning" });
    return [
      ["service.fact.scanners", joinTitles(scanners)],
      ["service.fact.destination", say(language, `admin.scans.to.${to}`)],
      ["service.fact.kept", say(language, "service.days", { n: config.scans.keepDays ?? unfetchedScanDays })],
    ];
  },
  planTest({ accounting, scans: scanning, currency }) {
    const { folder } = accounting.query({ name: "scanning" });
    if (!folder) return undefined;
    return {
      setup: folder,
      async run(by) {
        const user = by.user && accounting.query({ name: "user", id: by.user });
        if (!user) return fail((language) => say(language, "service.test.scans.nobody"));
        const outcome = await scanning.trial(user, folder);
        if ("name" in outcome) return pass((language) => say(language, "service.test.scans"));
        const refusal = refuse("scan-not-delivered", { detail: outcome.problem, told: outcome.response });
        return fail((language) => refusalSentence(language, refusal, currency));
      },
    };
  },
};

export const printRoom: ServiceEntry<DiagnosisContext> = {
  // A print room that is closed for the holidays still has orders to look up.
  isOn: ({ accounting }) => accounting.query({ name: "print-room" }) !== undefined,
  listFacts({ accounting }, language) {
    const { open = false, papers = [], bindings = [] } = accounting.query({ name: "print-room" }) ?? {};
    return [
      ["service.fact.orders", say(language, open ? "service.open" : "service.closed")],
      ["service.fact.papers", formatCount(language, papers.length)],
      ["service.fact.bindings", formatCount(language, bindings.length)],
    ];
  },
  planTest: () => undefined,
};
