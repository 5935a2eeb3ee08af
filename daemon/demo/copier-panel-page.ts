// The page that stands for a copier's own screen in the demonstration.
import { escapeHtml } from "#runtime/mail/html.ts";
import { languageOf } from "#words/index.ts";
import { schoolMembers } from "./school.ts";
import { wholeSchoolMembers } from "./whole-school.ts";

const english = {
  tag: "en",
  about: "A simulated screen. It asks the box by LDAP.",
  showCard: "Show a card",
  noCredit: "no credit",
  orSignIn: "Or sign in",
  login: "Login",
  password: "Password",
  signIn: "Sign in",
  copy: "Make a copy",
  signOut: "Sign out",
  settings: "LDAP settings",
  save: "Save",
  saved: "Settings saved.",
  copied: "A copy came out. It is charged after a pause of 30 seconds.",
  refused: "Refused:",
  unknown: "Unknown user.",
};

export type PanelWords = typeof english;

const french: PanelWords = {
  tag: "fr",
  about: "Écran simulé. Il interroge le boîtier par LDAP.",
  showCard: "Présentez une carte",
  noCredit: "sans crédit",
  orSignIn: "Ou connectez-vous",
  login: "Identifiant",
  password: "Mot de passe",
  signIn: "Se connecter",
  copy: "Faire une copie",
  signOut: "Se déconnecter",
  settings: "Réglages LDAP",
  save: "Enregistrer",
  saved: "Réglages enregistrés.",
  copied: "Une copie est sortie. Elle est débitée après 30 secondes de pause.",
  refused: "Refusé :",
  unknown: "Utilisateur inconnu.",
};

export const choosePanelWords = (acceptLanguage: string | undefined): PanelWords =>
  languageOf(acceptLanguage) === "fr" ? french : english;

const style = `body { font: 18px system-ui, sans-serif; background: #22303c; color: #fff; max-width: 640px; margin: auto; padding: 16px }
form { display: flex; flex-wrap: wrap; gap: 8px; align-items: end }
label { display: grid; gap: 4px }
button, input { font: inherit; padding: 12px; border: 0; border-radius: 8px }
summary { margin: 32px 0 12px; cursor: pointer }
[role=status] { min-height: 1.5em; color: #ffd479 }`;

/** The school's supervisors have neither credit nor a budget, so the panel refuses this card. */
const refusedMembers = wholeSchoolMembers.filter(({ role }) => role === "supervisor").slice(0, 1);

const drawCardButtons = (words: PanelWords): string =>
  [
    ...schoolMembers,
    ...refusedMembers.map(({ name, card }) => ({ name: `${name} (${words.noCredit})`, card })),
  ]
    .map(({ name, card }) => `<button name="card" value="${card}">${escapeHtml(name)}</button>`)
    .join("");

const drawSignInForms = (words: PanelWords): string => `<h2>${words.showCard}</h2>
<form method="post">${drawCardButtons(words)}</form>
<h2>${words.orSignIn}</h2><form method="post">
<label>${words.login}<input name="login" size="14" required></label>
<label>${words.password}<input name="password" type="password" size="14" required></label>
<button>${words.signIn}</button></form>`;

const drawCopyForm = (words: PanelWords, person: string): string => `<h2>${escapeHtml(person)}</h2>
<form method="post"><button name="copy">${words.copy}</button><button name="leave">${words.signOut}</button></form>`;

/** What a technician types into the copier. Both can change when its sign-in is set up again in the console. */
export interface LdapAccess {
  readonly ldapsPort: number;
  readonly secret: string;
}

const drawSettings = (words: PanelWords, { ldapsPort, secret }: LdapAccess): string =>
  `<details><summary>${words.settings}</summary>
<form method="post"><label>Port Number (SSL)<input name="port" type="number" min="1" max="65535" value="${ldapsPort}" required></label>
<label>Password<input name="secret" size="24" value="${escapeHtml(secret)}" required></label>
<button>${words.save}</button></form></details>`;

interface PanelPage {
  readonly title: string;
  /** Who is signed in. */
  readonly person: string | undefined;
  readonly notice: string;
  readonly access: LdapAccess;
}

export const drawPanelPage = (words: PanelWords, { title, person, notice, access }: PanelPage): string =>
  `<!doctype html><html lang="${words.tag}"><meta name="viewport" content="width=device-width"><title>${title}</title>
<style>${style}</style><main><h1>${title}</h1>
<p>${words.about}</p>
<p role="status">${escapeHtml(notice)}</p>${person === undefined ? drawSignInForms(words) : drawCopyForm(words, person)}
${drawSettings(words, access)}</main></html>`;
