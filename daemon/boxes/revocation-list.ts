// Writes the list of revoked certificates, which etcd reads with every connection.
import { crl, type KeyAndCertificate, type SigningTools } from "../../cluster/index.ts";
import type { Accounting } from "../accounting.ts";
import type { Log } from "../runtime/log.ts";
import { writeCrl } from "./identity-files.ts";

interface RevokedParts {
  readonly data: string;
  readonly ca: KeyAndCertificate;
  readonly tools: SigningTools;
  readonly accounting: Pick<Accounting, "query" | "follow">;
  readonly log: Pick<Log, "error">;
}

/** Answers a promise of the list as it is to be by now. */
export function keepRevoked({ data, ca, tools, accounting, log }: RevokedParts): () => Promise<void> {
  let written = "";
  const write = async (): Promise<void> => {
    const gone = accounting
      .query({ name: "boxes" })
      .flatMap(({ removed, serials = [], revoked = [] }) => [...revoked, ...(removed ? serials : [])]);
    const serials = [...new Set(gone)].sort();
    if (serials.join() === written) return;
    await writeCrl(data, await crl(ca, serials, tools));
    written = serials.join();
  };
  // Lists are written one after the other: of two at once the older could be the last, and admit a removed box.
  let writing = Promise.resolve();
  const keep = (): void => {
    writing = writing
      .then(write)
      .catch((error: unknown) => log.error("the list of removed boxes was not written", { error }));
  };
  keep();
  accounting.follow((fact) => {
    if (fact.kind === "boxes") keep();
  });
  return () => writing;
}
