// A stub certificate service for a box without TLS. Tests that need certificates replace it.
import { refuse } from "#domain/refusal.ts";
import type { BoxParts } from "./api/api-parts.ts";

export const noCertificates = (): BoxParts["certificates"] => ({
  state: () => ({ source: "own", names: [], local: "quoin-00ff.local", lost: false }),
  authority: () => undefined,
  isOwnName: () => false,
  hasExternalCertificate: () => false,
  externalUntil: undefined,
  isCertifiable: () => true,
  publicName: undefined,
  proof: () => undefined,
  upload: async () => refuse("bad-input", { field: "certificate", detail: "cert-no-tls" }),
  backToOwn: async () => undefined,
  order: async () => undefined,
  preview: async () => [],
  orderAgain: async () => refuse("no-such-thing", { kind: "acme" }),
});
