// Tests the finding for an LDAP client certificate that is about to expire.
import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { test } from "node:test";
import { dayMs } from "../../../../../daemon/domain/time-units.ts";
import { checkUserSources } from "../../../../../daemon/features/diagnosis/findings/people.ts";
import { createSelfSigned } from "../../../../fakes/clouds/self-signed.ts";
import { needs } from "../../../../setup/tools.ts";

test("an LDAP client certificate gives a notice 30 days before expiry, and an urgent one from 7 days", {
  skip: needs("openssl"),
}, () => {
  const { cert } = createSelfSigned("ec", ["reader"]);
  const end = new X509Certificate(cert).validToDate.getTime();
  const findAt = (daysLeft: number, paused = false): string[] => {
    const sources = [{ name: "school", kind: "directory", paused, options: { clientCertificate: cert } }];
    const accounting = { query: ({ name }: { name: string }) => (name === "sources" ? sources : undefined) };
    const core = { accounting, clock: { now: () => end - daysLeft * dayMs }, zone: "UTC" };
    return [...checkUserSources(core as never, "en")].map(
      ({ level, code, subject }) => `${level} ${code} ${subject}`,
    );
  };
  const [advice, urgent] = ["advice", "needs"].map((level) => [`${level} source-certificate-ends school`]);
  assert.deepEqual(
    [31, 30, 8, 7, -1].map((days) => findAt(days)),
    [[], advice, advice, urgent, urgent],
  );
  assert.deepEqual(findAt(7, true), []);
});
