// Says what may still travel unencrypted.
import { type PlainTraffic, plainTraffic } from "./routes/certificate.ts";
import type { NetworkContext } from "./service.ts";

export function listPlainTraffic(context: NetworkContext): PlainTraffic[] {
  const { listen, scans, mailToPrint, log } = context.config;
  const hasPlainDevices = context.plainDevices.listAllowed().length > 0;
  const isPlain: Record<PlainTraffic, boolean> = {
    pages: !context.demandsTls,
    programs: context.demandsTls && context.accounting.query({ name: "has-plain-screens" }),
    ipp: hasPlainDevices,
    lpd: (listen.lpd ?? listen.raw) !== undefined,
    printers: context.accounting
      .query({ name: "printers" })
      .some(({ uri }) => /^(ipp|http|socket|lpd):/i.test(uri)),
    ftp: scans.ftp !== undefined,
    smtp: mailToPrint.listen !== undefined && hasPlainDevices,
    syslog: Boolean(log.syslog),
  };
  return plainTraffic.filter((kind) => isPlain[kind]);
}
