// Receives documents and faxes by mail: fetches them from a mailbox, and takes them from mail servers by
// SMTP. An observer takes only what scanners send it, because it knows who was signed in beside them.

import { resolve } from "node:dns/promises";
import type { StartupCore } from "#core.ts";
import { createScannerGateway, findScannerAt } from "#features/scans/index.ts";
import { type SmtpListenerParts, startSmtpListener } from "#runtime/mail/received/smtp-listener.ts";
import { isLoopback } from "#runtime/network/client-address.ts";
import type { Tls } from "#runtime/network/tls.ts";
import { fetchMailToPrint, printMail } from "../mail-print.ts";
import type { JobsContext } from "../service.ts";

const resolveName = (name: string, type: string): Promise<string[]> =>
  resolve(name, type) as Promise<string[]>;

type MailContext = JobsContext & Pick<StartupCore, "shutdown" | "settings" | "role">;

function pollMailbox(context: MailContext): void {
  const polling = fetchMailToPrint(context, resolveName);
  context.shutdown.add("mail to print", polling.stop);
  context.settings.follow(async (changed) => {
    if (changed.some((name) => /^(mailToPrint|mail\.oauth)\./.test(name))) void polling.runNow();
  });
}

export async function receiveMail(context: MailContext, tls: Tls | undefined): Promise<void> {
  const { config, plainDevices, log, shutdown } = context;
  const isObserver = context.role === "observer";
  if (!isObserver) pollMailbox(context);
  const { listen, listenTls } = config.mailToPrint;
  if (!listen && !listenTls) return;
  const parts: SmtpListenerParts = {
    address: () => config.mailToPrint.address,
    take: async (raw, origin) =>
      isObserver && !(await findScannerAt(context.scans, origin.address))
        ? "not-main-box"
        : printMail(context, raw, origin, resolveName),
    scanners: createScannerGateway(context),
    tls,
    clock: context.clock,
    admits(address, isEncrypted) {
      if (isEncrypted) plainDevices.noteEncrypted(address);
      return isEncrypted || isLoopback(address) || plainDevices.admit(address);
    },
    log: log.child("smtp"),
  };
  if (listen) shutdown.add("smtp", (await startSmtpListener(listen, parts)).close);
  if (listenTls && tls)
    shutdown.add("smtps", (await startSmtpListener(listenTls, { ...parts, startsWithTls: true })).close);
}
