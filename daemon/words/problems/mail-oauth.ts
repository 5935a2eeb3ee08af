// What an administrator pastes at Microsoft or Google to let the box send and read mail. It is the same in every
// language.

export const googleMailScope = "https://mail.google.com/";

interface ExchangeSetup {
  readonly clientId: string;
  /** The object ID of the enterprise application. */
  readonly objectId: string;
  readonly sender: string;
  readonly mailbox: string;
}

/** PowerShell also ends a string at a typographic apostrophe. */
const quote = (text: string): string => `'${text.trim().replace(/['‘’‚‛]/g, "$&$&")}'`;

/** Returns the PowerShell commands that give an application its mailboxes in Exchange Online. */
export function buildExchangeCommands({ clientId, objectId, sender, mailbox }: ExchangeSetup): string {
  const mailboxes = new Set([sender, mailbox].map((address) => address.trim().toLowerCase()).filter(Boolean));
  return [
    "Install-Module -Name ExchangeOnlineManagement -Scope CurrentUser",
    "Connect-ExchangeOnline",
    `New-ServicePrincipal -AppId ${quote(clientId)} -ObjectId ${quote(objectId)}`,
    ...[...mailboxes].map(
      (address) =>
        `Add-MailboxPermission -Identity ${quote(address)} -User ${quote(objectId)} -AccessRights FullAccess`,
    ),
    ...(sender ? [`Set-CASMailbox -Identity ${quote(sender)} -SmtpClientAuthenticationDisabled $false`] : []),
    ...(mailbox ? [`Set-CASMailbox -Identity ${quote(mailbox)} -ImapEnabled $true`] : []),
  ].join("\n");
}
