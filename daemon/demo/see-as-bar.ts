// The bar « Voir comme », which the demo adds to the top of the console and the portal, and its accounts.

/** `page` is where the browser goes after signing in. */
export const seeAsAccounts = [
  { login: "bernard", fr: "Administrateur", en: "Administrator", page: "/admin" },
  { login: "amelie", fr: "Élève", en: "Pupil", page: "/" },
  { login: "c.martin", fr: "Professeure", en: "Teacher", page: "/" },
  { login: "m.aubree", fr: "Caissier", en: "Cashier", page: "/admin" },
  { login: "n.ferrand", fr: "Responsable", en: "Head", page: "/admin" },
  { login: "a.rouvier", fr: "Direction", en: "Director", page: "/admin" },
  { login: "k.lebon", fr: "Technicien", en: "Technician", page: "/admin" },
  { login: "h.carrel", fr: "Auditrice", en: "Auditor", page: "/admin" },
] as const;

const words = {
  fr: { title: "Voir comme", failed: "Connectez-vous avec le mot de passe de la démonstration." },
  en: { title: "See as", failed: "Sign in with the demonstration’s password." },
};

/** On a narrow screen the bar is collapsed and stands above the page, whose header has no room for it. */
const style = `
nav { position: fixed; inset: 0 0 auto; z-index: 190; margin: auto; width: fit-content; max-width: 100vw;
  display: flex; flex-wrap: wrap; justify-content: center; gap: 0 2px; padding: 0 6px; box-sizing: border-box;
  border-radius: 0 0 10px 10px; background: #1a2332; color: #fff; font: 500 13px/22px "Inter Variable", system-ui }
button { all: unset; padding: 0 8px; border-radius: 6px; cursor: pointer }
button:hover { background: #475162 }
button:focus-visible { outline: 2px solid #fff }
button[aria-current] { background: #0f766e }
button[aria-expanded] { color: #c9ced6 }
button[aria-expanded=false] ~ * { display: none }
p { margin: 0 8px; flex-basis: 100%; text-align: center }
p:empty { display: none }
@media (max-width: 899px) { nav { position: static; width: auto; border-radius: 0 } button { line-height: 44px } }
@media print { nav { display: none } }`;

/** The script that draws the bar. It knows the logins, but never the password. */
export const seeAsScript = `const accounts = ${JSON.stringify(seeAsAccounts)};
const words = ${JSON.stringify(words)};
const make = (tag) => document.createElement(tag);
const host = document.body.insertBefore(make("div"), document.body.firstChild).attachShadow({ mode: "open" });
host.appendChild(make("style")).textContent = ${JSON.stringify(style)};
const bar = host.appendChild(make("nav"));
const toggle = bar.appendChild(make("button"));
const buttons = accounts.map(() => bar.appendChild(make("button")));
const problem = bar.appendChild(make("p"));
const language = () => (document.documentElement.lang === "fr" ? "fr" : "en");
problem.role = "status";
const wide = matchMedia("(min-width: 900px)");
wide.onchange = () => (toggle.ariaExpanded = String(wide.matches));
wide.onchange();
toggle.onclick = () => (toggle.ariaExpanded = String(toggle.ariaExpanded !== "true"));
function translate() {
  bar.ariaLabel = toggle.textContent = words[language()].title;
  accounts.forEach((account, place) => (buttons[place].textContent = account[language()]));
}
translate();
new MutationObserver(translate).observe(document.documentElement, { attributeFilter: ["lang"] });
accounts.forEach(({ login, page }, place) => {
  buttons[place].onclick = async () => {
    const answer = await fetch("/demo/see-as/" + login, { method: "POST" }).catch(() => undefined);
    if (answer?.ok) location.assign(page);
    else problem.textContent = words[language()].failed;
  };
});
const { login } = await (await fetch("/demo/see-as")).json();
buttons[accounts.findIndex((account) => account.login === login)]?.setAttribute("aria-current", "true");
`;
