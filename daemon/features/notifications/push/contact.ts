// Chooses the contact that signs push messages (`sub` of RFC 8292). Apple's service refuses every message whose
// contact is not at a public domain.
import type { Config } from "#config/index.ts";

/** Names no site. It serves a box that has neither a public name nor a public mail address. */
const neutralContact = "https://www.rfc-editor.org/rfc/rfc8292";

const privateSuffix =
  /(^|\.)(localhost|local|localdomain|lan|home|corp|internal|intranet|intra|private|arpa|test|example|invalid|example\.(com|net|org))$/i;

const isPublicDomain = (domain: string): boolean =>
  /^([a-z\d-]+\.)+[a-z][a-z\d-]+$/i.test(domain) && !privateSuffix.test(domain);

/** Lists the contacts to try, beginning with the one that identifies the site best. */
export function listPushContacts({ mail, names }: Pick<Config, "mail" | "names">): readonly string[] {
  const sender =
    mail.sender
      ?.slice(mail.sender.lastIndexOf("<") + 1)
      .replace(">", "")
      .trim() ?? "";
  const name = names.find(isPublicDomain);
  return [
    ...(isPublicDomain(sender.slice(sender.lastIndexOf("@") + 1)) ? [`mailto:${sender}`] : []),
    ...(name === undefined ? [] : [`https://${name}`]),
    neutralContact,
  ];
}
