// Tests the finding for an LDAP client certificate that is about to expire.
import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { test } from "node:test";
import type { Core } from "#core.ts";
import type { SourceName } from "#domain/ids.ts";
import { dayMs } from "#domain/time-units.ts";
import { checkUserSources } from "#features/diagnosis/findings/people.ts";
import type { Answer } from "#state/queries.ts";
import { createSelfSigned } from "#test/fakes/clouds/self-signed.ts";
import { answerQueries, partial } from "#test/fakes/partial.ts";
import { needs } from "#test/setup/tools.ts";

test("an LDAP client certificate gives a notice 30 days before expiry, and an urgent one from 7 days", {
  skip: needs("openssl"),
}, () => {
  const { cert } = createSelfSigned("ec", ["reader"]);
  const end = new X509Certificate(cert).validToDate.getTime();
  const findAt = (daysLeft: number, paused = false): string[] => {
    const sources = [
      {
        name: "school" as SourceName,
        order: 0,
        kind: "directory",
        paused,
        options: { clientCertificate: cert },
      } as Answer<"sources">[number],
    ];
    const core = partial<Core>({
      accounting: partial({ query: answerQueries({ sources: () => sources, run: () => undefined }) }),
      clock: partial({ now: () => end - daysLeft * dayMs }),
      zone: "UTC",
    });
    return [...checkUserSources(core, "en")].map(({ level, code, subject }) => `${level} ${code} ${subject}`);
  };
  const [advice, urgent] = ["advice", "needs"].map((level) => [`${level} source-certificate-ends school`]);
  assert.deepEqual(
    [31, 30, 8, 7, -1].map((days) => findAt(days)),
    [[], advice, advice, urgent, urgent],
  );
  assert.deepEqual(findAt(7, true), []);
});
