// English texts for Microsoft Entra ID and Google Workspace as sources of people.

export const clouds = {
  "source.cloud.entra": "Microsoft 365",
  "source.cloud.google": "Google Workspace",
  "source.kind.entra": "Microsoft",
  "source.kind.google": "Google",
  "source.steps.entra": "Where to click at Microsoft",
  "source.steps.entra.1": "Open entra.microsoft.com as a global administrator.",
  "source.steps.entra.2": "App registrations › New registration. Type a name, then choose Register.",
  "source.steps.entra.3": "Overview: copy the directory ID and the application ID into the fields below.",
  "source.steps.entra.4":
    "API permissions › Add a permission › Microsoft Graph › Application permissions. Add User.Read.All and GroupMember.Read.All.",
  "source.steps.entra.5":
    "Add Member.Read.Hidden to read teams with hidden members. Add MailboxSettings.Read to recognise rooms and shared mailboxes.",
  "source.steps.entra.6": "Choose Grant admin consent, then Yes.",
  "source.steps.entra.7":
    "Certificates & secrets › New client secret. Copy its Value and its end date below.",
  "source.steps.google": "Where to click at Google",
  "source.steps.google.1": "Open console.cloud.google.com, and create a project.",
  "source.steps.google.2": "APIs & Services › Library › Admin SDK API › Enable.",
  "source.steps.google.3": "IAM & Admin › Service Accounts › Create service account. It needs no role.",
  "source.steps.google.4": "Open it, then Keys › Add key › Create new key › JSON. Choose that file below.",
  "source.steps.google.5":
    "Open admin.google.com as a super administrator. Security › Access and data control › API controls › Manage Domain Wide Delegation.",
  "source.steps.google.6": "Choose Add new, paste the client ID and the scopes shown below, then Authorize.",
  "source.steps.sign-in": "Let people sign in with these accounts",
  "source.steps.sign-in.entra.1":
    "Add an OpenID Connect service. Enter the issuer below, the application ID and its secret.",
  "source.steps.sign-in.entra.2":
    "In the application at Microsoft: Authentication › Add a platform › Web. Paste the service's redirect URI.",
  "source.steps.sign-in.google.1":
    "At console.cloud.google.com: APIs & Services › Credentials › Create credentials › OAuth client ID › Web application.",
  "source.steps.sign-in.google.2":
    "Add an OpenID Connect service. Enter the issuer below, this client ID and its secret.",
  "source.steps.sign-in.google.3":
    "At Google, paste the service's redirect URI under Authorized redirect URIs.",
  "source.steps.sign-in.google.4":
    "Google blocks unconfigured apps for people under 18. Open admin.google.com. Security › Access and data control › API controls › Manage Third-Party App Access.",
  "source.steps.sign-in.google.5":
    "Add the app by this client ID, choose the minors' units, then Limited. Try a minor's account.",
  "source.steps.sign-in.open": "Open sign-in services",
  "source.field.aliases": "Other addresses",
  "source.cloud.tenant": "Directory (tenant) ID",
  "source.cloud.client": "Application (client) ID",
  "source.cloud.secret": "Value of the secret",
  "source.cloud.secret-ends": "End date of the secret",
  "source.cloud.secret-ends.hint": "Enter it with each new secret, to be reminded 30 days before.",
  "source.cloud.certificate": "Choose a key and certificate (PEM) instead of a secret",
  "source.cloud.key": "Choose the key file",
  "source.cloud.key.kept": "A key is saved.",
  "source.cloud.google-client": "Client ID",
  "source.cloud.scopes": "OAuth scopes",
  "source.cloud.administrator": "Address of a Google administrator",
  "source.cloud.administrator.hint": "The box reads people and groups in their name.",
  "source.cloud.only": "Take only these groups or units",
  "source.cloud.only.hint": "One a line, like Staff or /Leeds/Reception. Empty: everybody.",
  "source.cloud.except": "Leave out these groups or units",
  "source.cloud.except.hint": "Guests and blocked accounts are always left out.",
  "source.problem.cloud-busy": "The service is overloaded. Try again in a few minutes.",
  "source.problem.cloud-garbled":
    "The answer was cut off or unreadable. Check whether a web filter blocks the service.",
  "source.problem.tenant-unknown":
    "Microsoft does not know this directory ID. Copy it from the application's Overview.",
  "source.problem.application-unknown":
    "This application or service account does not exist. Check the application ID or the key file.",
  "source.problem.application-disabled":
    "This application or service account is switched off. Enable it at Microsoft or Google.",
  "source.problem.secret-wrong": "Microsoft refuses this secret. Copy its Value, not its Secret ID.",
  "source.problem.secret-expired":
    "The secret has expired. At entra.microsoft.com, open App registrations › Certificates & secrets › New client secret. Enter its Value here and save, then choose “Read now”.",
  "source.problem.secret-missing": "Enter the secret, or choose the key file.",
  "source.problem.certificate-refused":
    "This certificate is unusable or has expired. Give an RSA key with its certificate. Upload the certificate under Certificates & secrets.",
  "source.problem.key-unreadable":
    "This is not the key file of a service account. Create a key of the type JSON.",
  "source.problem.key-refused":
    "This key was deleted or has expired. At console.cloud.google.com, open Service Accounts › Keys › Add key. Choose the new file here.",
  "source.problem.delegation-missing":
    "Google has not authorised this service account. Under Manage Domain Wide Delegation, add client ID {detail} with both scopes. This can take some minutes.",
  "source.problem.subject-unknown": "Google does not know this administrator. Check the address.",
  "source.problem.clock-wrong": "The box's clock is wrong. Set the time, then try again.",
  "source.problem.cloud-refused": "The service refused: {detail}",
  "source.problem.consent-missing":
    "The application may not read people and groups. Add the application permissions User.Read.All and GroupMember.Read.All. Then choose Grant admin consent.",
  "source.problem.api-disabled": "The Admin SDK API is off. Enable it under APIs & Services › Library.",
  "source.problem.not-administrator":
    "This Google account may not read people and groups. Enter an administrator's address.",
  "source.problem.attribute-unknown":
    "An attribute does not exist. Check the fields under Advanced. {detail}",
  "source.problem.group-unknown": "There is no group “{detail}”. Correct the list of groups and units.",
  "source.problem.group-hidden":
    "The members of “{detail}” are hidden. Grant the permission Member.Read.Hidden.",
  "source.problem.unit-unknown": "Nobody is in the unit “{detail}”. Correct the list of groups and units.",
  "source.problem.foreign-link":
    "The answer led to another server, which was not contacted. Check your web filter. {detail}",
  "source.problem.cloud-incomplete":
    "Only a part of the people or groups arrived. Try again in a few minutes.",
  "source.problem.cloud-nobody": "Nobody was found. Check the chosen groups and units.",
  "source.problem.cloud-too-large": "There are too many accounts or groups to read. Take over fewer groups.",
  "import.why.group-refused":
    "Google refuses to list this group's members, so they stay as they were. Check the administrator's rights to it.",
  "import.why.maybe-left-out": "Not added, because a group that you leave out could not be read.",
  "import.why.leaver-unconfirmed":
    "The service refuses to confirm that this person has left. Their account stays open. Close it if they have.",
  "import.why.mailbox-refused":
    "Microsoft refuses access to this mailbox, so it counts as a person. If it is a room or shared, block its sign-in there.",
  "import.why.mailbox-failed":
    "Not added yet, because Microsoft could not say whether this mailbox is a person's. The next run asks again.",
  "import.why.group-hidden":
    "Microsoft hides the members of such groups. Grant the permission Member.Read.Hidden.",
  "doctor.source-secret-ends": "The secret of {name} expires on {day}.",
  "doctor.source-secret-ends.remedy":
    "At entra.microsoft.com, open App registrations › Certificates & secrets › New client secret. Enter its Value and end date in the directory's settings.",
  "cli.help.source.entra": "Take people from Microsoft Entra ID, or change how",
  "cli.help.source.google": "Take people from Google Workspace, or change how",
  "cli.option.source-tenant": "directory (tenant) ID, or a domain of the tenant",
  "cli.option.source-client": "application (client) ID",
  "cli.option.source-secret": "file with the secret's value, or a key and certificate (PEM)",
  "cli.option.source-secret-ends": "day on which the secret expires, like 2028-08-31",
  "cli.option.source-key": "key file of the service account (JSON)",
  "cli.option.source-administrator": "address of the administrator in whose name the box reads",
  "cli.option.source-only": "take only this group or unit, like Staff or /Leeds; repeatable",
  "cli.option.source-except": "leave out this group or unit; repeatable",
  "cli.option.source-groups": "groups to take over, with commas; * means any text",
  "cli.option.source-field": "attributes of a field, like cards=employeeId; repeatable",
  "cli.usage.source-missing": "A new source needs --{option}.",
} as const;
