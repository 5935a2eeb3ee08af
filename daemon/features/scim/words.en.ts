// English texts for sources that push people by SCIM.

export const scim = {
  "source.scim.address": "SCIM address",
  "source.scim.no-name":
    "A service on the internet needs a public name and certificate. Set them under Network.",
  "source.scim.token.none": "No token: nothing can be sent.",
  "source.scim.token.works": "Made by {maker} on {day}. It ends if they stop being an administrator.",
  "source.scim.token.once": "Copy the token now: you won't see it again.",
  "source.scim.token.make": "Make a token",
  "source.scim.token.replace": "Replace the token",
  "source.scim.token.end": "Revoke the token",
  "source.scim.sample": "Show who has arrived",
  "source.scim.sample.none": "Nobody has been sent yet.",
  "source.scim.unused": "Received, but not used for any field: {names}.",
  "source.scim.steps.entra": "Where to click in Microsoft Entra ID",
  "source.scim.steps.entra.1":
    "At entra.microsoft.com, open Enterprise applications › New application › Create your own application.",
  "source.scim.steps.entra.2": "Type a name, choose the non-gallery option, then Create.",
  "source.scim.steps.entra.3": "Users and groups › Add user/group. Assign the groups of those who print.",
  "source.scim.steps.entra.4":
    "Provisioning › New configuration. Paste the address as Tenant URL, and the token as Secret Token.",
  "source.scim.steps.entra.5":
    "Choose Test Connection, save, then Start provisioning. Changes arrive about every 40 minutes.",
  "source.scim.steps.okta": "Where to click in Okta",
  "source.scim.steps.okta.1":
    "Applications › Create App Integration, or open the integration that signs people in here.",
  "source.scim.steps.okta.2": "General › App Settings › Edit. Under Provisioning, choose SCIM, then Save.",
  "source.scim.steps.okta.3":
    "Provisioning › Edit. Paste the address as base URL. Type userName as the unique identifier. Tick the Push actions.",
  "source.scim.steps.okta.4":
    "Choose HTTP Header, paste the token, then Save. Under To App, enable creating, updating and deactivating users.",
  "source.scim.steps.okta.5": "Under Assignments, assign people. Under Push Groups, choose their groups.",

  "scim.error.not-json": "The body is not a JSON object.",
  "scim.error.no-operations": "The body needs a list of Operations.",
  "scim.error.unknown-operation": "Unknown operation “{what}”. Use add, replace or remove.",
  "scim.error.unknown-attribute":
    "Unknown attribute “{what}”. Remove it from the mapping, or send it in a schema extension.",
  "scim.error.bad-path": "This path is not understood: {what}",
  "scim.error.bad-filter": "This filter is not understood: {what}",
  "scim.error.bad-value": "The value of “{what}” has the wrong type.",
  "scim.error.value-missing": "“{what}” is required.",
  "scim.error.no-login": "“{what}” gives no usable login. Change the attribute that the login is taken from.",
  "scim.error.unknown-member": "No user or group has the id “{what}”. Send that member first.",
  "scim.error.no-sorting": "Sorting is not offered. Leave out sortBy.",
  "scim.error.no-target": "The operation has no path, or its path matches nothing.",
  "scim.error.read-only": "“{what}” cannot be changed this way.",
  "scim.error.wrong-token": "The token is missing or wrong. Make one under People › Arrivals and departures.",
  "scim.error.token-ended":
    "The token's maker is no longer an administrator. Make a new token under People › Arrivals and departures.",
  "scim.error.not-found": "Not found: {what}",
  "scim.error.wrong-method": "{what} is not allowed at this address.",
  "scim.error.name-taken": "The name “{what}” is taken.",
  "scim.error.too-large": "Too large, or too many values: {what}",
  "scim.error.too-many-tries": "Too many wrong tokens. Try again later.",
  "scim.error.not-offered": "{what} is not offered.",
  "scim.error.observer": "This box is an observer. Use the address of a box that votes.",
  "scim.error.not-now": "The box cannot save this now ({what}). Try again later.",

  "cli.help.source.scim": "Let a service send people by SCIM, or change the settings",
  "cli.option.scim-new-token": "replace the token",
  "cli.option.scim-end-token": "revoke the token",
  "cli.usage.not-scim": "“{name}” is another kind of source. Choose another name.",
  "cli.scim.address": "Address: {address}",
  "cli.scim.token": "Token: {token}",
  "audit.act.scim token made": "{by} made a SCIM token for {subject}.",
  "audit.act.scim token ended": "{by} revoked the SCIM token of {subject}.",
} as const;
