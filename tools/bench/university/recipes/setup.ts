// Recipes for the routes that set up printers, terminals, reports, backups and the box itself.
import { join } from "node:path";
import { systemClock } from "#runtime/clock.ts";
import { until } from "#test/e2e/support/box-process.ts";
import type { Campus } from "../campus.ts";
import type { Recipe, Recipes } from "../recipe.ts";
import { countTo, password, printerOf, queue } from "../size.ts";
import { after, putAndDelete } from "./paired.ts";
import { copier, newName } from "./props.ts";
import { establishment, reportFile } from "./reads.ts";

const nightlyBackup: Recipe = ({ scratch }) => ({ body: { folder: scratch, passphrase: password } });
const reportMail = { report: "users", span: "month", as: "csv", to: ["administrator"] };

const addPrinter = (campus: Campus) => {
  const printer = newName(campus);
  return { params: { printer }, body: { uri: `folder:${join(campus.scratch, printer)}` } };
};

export const setupRecipes: Recipes = {
  ...putAndDelete("/printers/{printer}", addPrinter),
  "PATCH /printers/{printer}": (campus) => ({ body: { comment: newName(campus) } }),
  "POST /printers/acts": (campus) => ({
    body: { printers: countTo(campus.size.printers).map(printerOf), change: { comment: newName(campus) } },
  }),
  ...putAndDelete("/prices/{price}", (campus) => ({
    params: { price: newName(campus) },
    body: { mono: 400, color: 900 },
  })),
  "POST /prices/preview": () => ({ document: "name;black;colour\ndefault;0.05;0.20" }),
  ...putAndDelete("/queues/{queue}", (campus) => ({
    params: { queue: newName(campus) },
    body: { mode: "pull", printers: countTo(campus.size.printersOfQueue).map(printerOf) },
  })),
  ...putAndDelete("/terminals/{terminal}", (campus) => ({
    params: { terminal: newName(campus) },
    body: { printers: [printerOf(0)] },
  })),
  ...putAndDelete("/plain-printing/devices/{address}", () => ({ params: { address: "192.0.2.9" } })),
  ...putAndDelete("/reader-profiles/{profile}", () => ({
    params: { profile: "cards" },
    body: { form: { reverse: true } },
  })),
  ...putAndDelete("/copiers/{copier}", () => ({
    params: { copier: "other" },
    body: { ...copier, address: "simulated:other" },
  })),
  "POST /print-servers/windows/preview": ({ size }) => ({
    document: [
      "Name,PortName,DriverName,Shared",
      ...countTo(size.printers).map((n) => `${printerOf(n)},IP_192.0.2.${n % 250},Generic,True`),
    ].join("\n"),
  }),
  "POST /print-servers/windows/scripts": ({ size }) => ({
    body: {
      host: "quoin.university.example",
      printers: countTo(size.printers).map((n) => ({ name: printerOf(n), port: `port-${n}`, queue })),
    },
  }),
  "POST /print-logs/script": () => ({ body: { address: "https://quoin.university.example" } }),
  "POST /certificate/preview": () => ({ body: { hosts: "quoin.university.example" } }),
  "POST /clock/confirmation": () => ({ body: { now: systemClock.now() } }),
  "PUT /job-fields": () => ({ body: { fields: [] } }),
  "POST /report-files": ({ owner }) => ({
    body: reportFile,
    finish: () =>
      until(
        "the report's file",
        async () => {
          const { files } = await owner.call("GET /report-files");
          return files.every(({ isReady }: { isReady: boolean }) => isReady) || undefined;
        },
        600_000,
      ),
  }),
  "POST /report-mails": () => ({ body: reportMail }),
  "DELETE /report-mails/{mail}": async ({ owner }) => ({
    params: { mail: (await owner.call("POST /report-mails", { body: reportMail })).id },
  }),
  "POST /backup": () => ({ body: { passphrase: password } }),
  "POST /backups": (campus) => ({ body: { file: join(campus.scratch, `${newName(campus)}.tar`) } }),
  "PUT /nightly-backup": nightlyBackup,
  "DELETE /nightly-backup": after("PUT /nightly-backup", nightlyBackup),
  "POST /nightly-backup/run": async (campus, trial) => ({
    ...(await after("PUT /nightly-backup", nightlyBackup)(campus, trial)),
    finish: () =>
      until(
        "the backup",
        async () => ((await campus.owner.call("GET /nightly-backup")).running ? undefined : true),
        600_000,
      ),
  }),
  "PUT /establishment": () => ({ body: establishment }),
  "PATCH /settings": ({ nextNumber }) => ({
    body: { values: { "paper.sheetsPerTree": String(8_000 + nextNumber()) } },
  }),
  "PATCH /privacy": () => ({ body: { backups: 30 } }),
};
