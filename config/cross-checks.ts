// Checks settings against each other: contradictory limits, duplicate names, and simulated devices while
// simulation is off.
import { buildProblem, type ConfigProblem, type SettingsSource } from "./error-messages.ts";
import type { Config } from "./schema.ts";
import { defaultJobsPerPerson } from "./spool.ts";
import { formatSize } from "./values.ts";
import type { Path } from "./walk.ts";

/**
 * Lists the conflicts between settings. `placeOf` returns the file that holds a setting, or would hold it.
 */
export function crossCheckSettings(config: Config, placeOf: (path: Path) => SettingsSource): ConfigProblem[] {
  return [
    ...checkSpoolLimits(config.spool, placeOf),
    ...checkSnmpUser(config.snmp, placeOf),
    ...checkMailTokens(config, placeOf),
    ...checkTerminals(config, placeOf),
  ];
}

function* checkSpoolLimits(
  spool: Config["spool"],
  placeOf: (path: Path) => SettingsSource,
): Iterable<ConfigProblem> {
  const { maxDocumentBytes, maxBytesPerPerson, maxBytes, maxJobsPerPerson, maxJobs } = spool;
  const atLeast = (name: keyof Config["spool"], message: string, minimum: string): ConfigProblem =>
    buildProblem(placeOf(["spool", name]), ["spool", name], message, `Write at least ${name}: ${minimum}`, {
      code: "at-least",
      with: { least: minimum },
    });
  if (maxDocumentBytes > maxBytesPerPerson)
    yield atLeast(
      "maxBytesPerPerson",
      "One document may be larger than what one person may have waiting.",
      formatSize(maxDocumentBytes),
    );
  if (maxBytesPerPerson > maxBytes)
    yield atLeast(
      "maxBytes",
      "One person may have more waiting than the whole box.",
      formatSize(maxBytesPerPerson),
    );
  // A site may lower the total alone. The total then also limits one person.
  if (maxJobsPerPerson > maxJobs && maxJobsPerPerson !== defaultJobsPerPerson)
    yield atLeast(
      "maxJobs",
      "One person may have more jobs waiting than the whole box.",
      String(maxJobsPerPerson),
    );
}

/**
 * SNMPv3 cannot encrypt without authentication, so a privacy password alone would leave the traffic readable.
 */
function* checkSnmpUser(
  { user, password, encryption }: Config["snmp"],
  placeOf: (path: Path) => SettingsSource,
): Iterable<ConfigProblem> {
  if (user === "" || encryption === "" || password !== "") return;
  const path = ["snmp", "password"];
  const message = `The SNMP user "${user}" has a privacy password and none for authentication; SNMP encrypts nothing without it.`;
  yield buildProblem(
    placeOf(path),
    path,
    message,
    "Write the authentication password, too, or leave encryption empty.",
    {
      code: "snmp-password",
      with: { user },
    },
  );
}

/** A token opens mailboxes to whoever reads it on the way. */
function* checkMailTokens(
  { mail, mailToPrint }: Config,
  placeOf: (path: Path) => SettingsSource,
): Iterable<ConfigProblem> {
  const sections = { mail, "mail.second": mail.second, "mail.third": mail.third, mailToPrint };
  for (const [name, { signIn, encryption }] of Object.entries(sections)) {
    if (signIn !== "oauth" || encryption !== "none") continue;
    const path = [...name.split("."), "encryption"];
    yield buildProblem(
      placeOf(path),
      path,
      "OAuth needs encryption.",
      "Write encryption: tls, or starttls.",
      {
        code: "oauth-plain",
      },
    );
  }
}

function* checkTerminals(config: Config, placeOf: (path: Path) => SettingsSource): Iterable<ConfigProblem> {
  const place = placeOf(["terminals"]);
  const names = new Set<string>();
  for (const [index, { name, devices }] of config.terminals.entries()) {
    if (names.has(name)) {
      const reason = { code: "twice", with: { name } } as const;
      yield buildProblem(
        place,
        ["terminals", index, "name"],
        `A second terminal is named "${name}".`,
        "Give each terminal a name of its own.",
        reason,
      );
    }
    names.add(name);
    for (const [at, { driver }] of devices.entries()) {
      if (!driver.startsWith("simulated-") || config.devices.simulated) continue;
      yield buildProblem(
        place,
        ["terminals", index, "devices", at, "driver"],
        `The driver ${driver} simulates a device, and simulated devices are off.`,
        "Name a real driver; or, where nobody pays, write devices: { simulated: true }",
        { code: "simulated", with: { driver } },
      );
    }
  }
}
