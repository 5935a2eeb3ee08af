// The services that keep the box itself running: backups, its address and certificate, and updates.

import { isOnOwnDisk } from "#domain/boxes/nightly-backup.ts";
import {
  boxOrigin,
  describeTestResult,
  findPublicAddress,
  testNameOfBoxes,
  testPublicAddress,
} from "#features/network/index.ts";
import { readOfferedRelease } from "#features/updates/index.ts";
import { stripUrlCredentials } from "#runtime/logs/log.ts";
import { processor } from "#runtime/machine.ts";
import { formatBytes, formatDay } from "#words/format.ts";
import { backupFailureFacts } from "#words/problems/backup-failure.ts";
import { explainConnectionLine } from "#words/problems/connection-failure.ts";
import { formatRecent } from "#words/recent.ts";
import { say } from "#words/say.ts";
import type { DiagnosisContext } from "../service.ts";
import { fail, pass, type ServiceEntry } from "./service-entry.ts";

export const backup: ServiceEntry<DiagnosisContext> = {
  findings: ["backup-*"],
  isOn: ({ accounting }) => accounting.query({ name: "nightly-backup" }) !== undefined,
  listFacts({ accounting, clock, zone }, language) {
    const plan = accounting.query({ name: "nightly-backup" });
    const { folder = "", at = "", files = [] } = plan ?? {};
    const [last] = files;
    return [
      [
        "service.fact.destination",
        plan && isOnOwnDisk(plan) ? say(language, "service.backup.own-disk", { folder }) : folder,
      ],
      [
        "service.fact.latest",
        last
          ? `${formatRecent(language, last.at, clock.now(), zone)}, ${formatBytes(language, last.bytes)}`
          : say(language, "service.not-yet"),
      ],
      ["service.fact.hour", at],
    ];
  },
  planTest({ accounting, nightlyBackups }) {
    const plan = accounting.query({ name: "nightly-backup" });
    if (!plan?.files.length) return undefined;
    return {
      setup: [plan.folder, plan.user],
      async run() {
        const failure = await nightlyBackups.verifyLatest();
        if (!failure) return pass((language) => say(language, "service.test.backup"));
        return fail(
          (language) =>
            explainConnectionLine(language, failure.told) ??
            say(language, "service.test.backup.failed", backupFailureFacts(language, failure)),
        );
      },
    };
  },
};

export const network: ServiceEntry<DiagnosisContext> = {
  findings: ["certificate-*", "no-tls", "proxy-*", "time-*"],
  isOn: () => true,
  listFacts(context, language) {
    const { certificates, config, zone } = context;
    const { inForce } = certificates.state();
    return [
      ["service.fact.address", URL.parse(boxOrigin(context, "site"))?.host ?? ""],
      [
        "service.fact.certificate",
        inForce
          ? say(language, "service.until", { day: formatDay(language, inForce.until, zone) })
          : say(language, "service.none"),
      ],
      ["service.fact.proxy", stripUrlCredentials(config.network.proxy ?? say(language, "service.none"))],
    ];
  },
  planTest(context) {
    const address = findPublicAddress(context);
    const setup = address ?? context.certificates.publicName;
    if (setup === undefined) return undefined;
    return {
      setup,
      async run() {
        const result = await (address ? testPublicAddress(context, setup) : testNameOfBoxes(context, setup));
        return { passed: result.ok, describe: (language) => describeTestResult(language, result) };
      },
    };
  },
};

export const updates: ServiceEntry<DiagnosisContext> = {
  isOn: ({ config }) => config.updates.directory !== undefined,
  listFacts: ({ version, config }, language) => [
    ["service.fact.version", version],
    [
      "service.fact.source",
      URL.parse(config.updates.server ?? "")?.host ?? say(language, "service.updates.by-file"),
    ],
    ["service.fact.trial", `${config.updates.trialMinutes} min`],
  ],
  planTest({ config, http }) {
    const { server } = config.updates;
    if (server === undefined) return undefined;
    return {
      setup: server,
      async run() {
        const release = await readOfferedRelease(http, server);
        if (release && release.architecture !== processor)
          return fail((language) => say(language, "service.test.updates.other-machine", { mark: "{arch}" }));
        return release
          ? pass((language) => say(language, "service.test.updates", { version: release.version }))
          : fail((language) => say(language, "service.test.updates.failed"));
      },
    };
  },
};
