// The page that stands for a copier's own screen in the demonstration.
import { escapeHtml } from "#runtime/mail/html.ts";
import { schoolMembers } from "./school.ts";
import { wholeSchoolMembers } from "./whole-school.ts";

const style = `body { font: 18px system-ui, sans-serif; background: #22303c; color: #fff; max-width: 640px; margin: auto; padding: 16px }
form { display: flex; flex-wrap: wrap; gap: 8px; align-items: end }
label { display: grid; gap: 4px }
button, input { font: inherit; padding: 12px; border: 0; border-radius: 8px }
summary { margin: 32px 0 12px; cursor: pointer }
[role=status] { min-height: 1.5em; color: #ffd479 }`;

/** The school's supervisors have neither credit nor a budget, so the panel refuses this card. */
const refusedCards = wholeSchoolMembers
  .filter(({ role }) => role === "supervisor")
  .slice(0, 1)
  .map(({ name, card }) => ({ name: `${name} (sans crédit)`, card }));

const cardButtons = [...schoolMembers, ...refusedCards]
  .map(({ name, card }) => `<button name="card" value="${card}">${escapeHtml(name)}</button>`)
  .join("");

const signInForms = `<h2>Présentez une carte</h2><form method="post">${cardButtons}</form>
<h2>Ou connectez-vous</h2><form method="post">
<label>Identifiant<input name="login" size="14" required></label>
<label>Mot de passe<input name="password" type="password" size="14" required></label>
<button>Se connecter</button></form>`;

const drawCopyForm = (person: string): string => `<h2>${escapeHtml(person)}</h2>
<form method="post"><button name="copy">Faire une copie</button><button name="leave">Se déconnecter</button></form>`;

/** What a technician types into the copier. Both can change when its sign-in is set up again in the console. */
export interface LdapAccess {
  readonly ldapsPort: number;
  readonly secret: string;
}

const drawSettings = ({ ldapsPort, secret }: LdapAccess): string => `<details><summary>Réglages LDAP</summary>
<form method="post"><label>Port Number (SSL)<input name="port" type="number" min="1" max="65535" value="${ldapsPort}" required></label>
<label>Password<input name="secret" size="24" value="${escapeHtml(secret)}" required></label>
<button>Enregistrer</button></form></details>`;

export const drawPanelPage = (
  title: string,
  person: string | undefined,
  notice: string,
  access: LdapAccess,
): string =>
  `<!doctype html><html lang="fr"><meta name="viewport" content="width=device-width"><title>${title}</title>
<style>${style}</style><main><h1>${title}</h1>
<p>Écran simulé. Il interroge le boîtier par LDAP.</p>
<p role="status">${escapeHtml(notice)}</p>${person === undefined ? signInForms : drawCopyForm(person)}
${drawSettings(access)}</main></html>`;
