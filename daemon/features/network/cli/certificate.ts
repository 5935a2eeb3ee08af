// Command `certificate`: shows the box's TLS certificate, and the fingerprint that users compare before they
// trust it.
import { command, text } from "#cli/declare.ts";
import { formatDate } from "#words/format.ts";

export const certificateCommand = command("certificate", {
  options: { check: text("cli.option.certificate-check") },
  async run({ client, say, pairs, language }, { check }) {
    if (check !== undefined) {
      const value = await client.call("POST /api/v1/certificate/preview", { body: { hosts: check } });
      const lines = value.outside.map(({ sentence }) => sentence);
      return { value, lines: lines.length > 0 ? lines : say("certificate.outside.none") };
    }
    const value = await client.call("GET /api/v1/certificate");
    const { inForce, authority, constraints, source, names, local, unencrypted } = value;
    const lines = pairs([
      ["certificate.source", say(`certificate.source.${inForce ? source : "none"}`)],
      ["certificate.for", inForce?.names],
      ["certificate.issuer", inForce?.issuer],
      ["certificate.until", inForce && formatDate(language, inForce.until)],
      ["", inForce?.expired && say("certificate.expired")],
      ["certificate.fingerprint", inForce?.fingerprint],
      ["certificate.authority.fingerprint", authority?.fingerprint],
      ["certificate.constraints", constraints && [...constraints.domains, ...constraints.networks]],
      ["certificate.names", names.join(", ") || say("certificate.names.none")],
      ["certificate.local", local],
      ["unencrypted.title", unencrypted],
      ["", value.apart && say("doctor.certificate-apart")],
    ]);
    const stopped = value.stoppedComputers.flatMap(({ sentence, addresses, hasOthers, command }) => [
      "",
      sentence,
      ...addresses,
      ...(hasOthers ? [say("certificate.cups.others")] : []),
      say("certificate.cups.linux"),
      command,
      say("certificate.cups.mac"),
    ]);
    return { value, lines: [lines, stopped].flat() };
  },
});
