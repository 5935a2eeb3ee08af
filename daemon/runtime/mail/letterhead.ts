// Puts the establishment's name and logo on an outgoing mail.
import { fitLogo, type Letterhead } from "#domain/boxes/establishment.ts";
import { escapeHtml } from "./html.ts";

/** The mail embeds the logo under this id, because a recipient's mail client can seldom reach the box. */
export const logoContentId = "logo@quoin";

interface MailBody {
  readonly text: string;
  readonly html: string;
}

/** Appends the name to the plain text, and puts the logo and the name at the top of the HTML. */
export function addLetterhead({ text, html }: MailBody, { name, subtitle, logo }: Letterhead): MailBody {
  const size = logo && fitLogo(logo, 160, 48);
  const picture = size
    ? `<td style="padding-right:12px"><img src="cid:${logoContentId}" alt="" width="${Math.ceil(size.width)}" height="${Math.ceil(size.height)}"></td>`
    : "";
  const lines = `<b>${escapeHtml(name)}</b>${subtitle ? `<br>${escapeHtml(subtitle)}` : ""}`;
  const heading = `<table role="presentation" cellpadding="0" cellspacing="0"><tr>${picture}<td>${lines}</td></tr></table>`;
  return {
    text: [text, "", "-- ", name, ...(subtitle ? [subtitle] : [])].join("\n"),
    html: html.replace(/<body[^>]*>/, (tag) => `${tag}\n${heading}`),
  };
}
