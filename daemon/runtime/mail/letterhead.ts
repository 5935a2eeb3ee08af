// Puts the establishment's name and logo on an outgoing mail.
import { fitLogo, type Letterhead } from "../../domain/establishment.ts";
import { escapeHtml } from "./html.ts";

/** The logo travels inside the mail under this id, because a box is seldom reachable from where mail is read. */
export const logoContentId = "logo@quoin";

interface MailBody {
  readonly text: string;
  readonly html: string;
}

/** Signs the text with the name, and begins the HTML with the logo and the name. */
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
