// Says what may still travel unencrypted.
import { boxOrigin } from "./box-origin.ts";
import { type PlainTraffic, plainTraffic } from "./routes/certificate.ts";
import type { NetworkContext } from "./service.ts";

export function listPlainTraffic(context: NetworkContext): PlainTraffic[] {
  const { listen, scans, mailToPrint, log } = context.config;
  const isPlain: Record<PlainTraffic, boolean> = {
    pages: listen.plainPages || boxOrigin(context, "encrypted") === undefined,
    programs: true,
    ipp: listen.plainIpp,
    lpd: (listen.lpd ?? listen.raw) !== undefined,
    printers: context.accounting
      .query({ name: "printers" })
      .some(({ uri }) => /^(ipp|http|socket|lpd):/i.test(uri)),
    ftp: scans.ftp !== undefined,
    smtp: mailToPrint.listen !== undefined && !mailToPrint.onlyEncrypted,
    syslog: Boolean(log.syslog),
  };
  return plainTraffic.filter((kind) => isPlain[kind]);
}
