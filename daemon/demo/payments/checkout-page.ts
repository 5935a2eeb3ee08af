// The page on which a payer pays or cancels at a simulated provider. It is served without the box's style
// sheets, so it has the colours of the box's pages written out.

const words = {
  fr: {
    title: "Paiement",
    total: "Montant à payer",
    card: "Carte de démonstration",
    notice: "Paiement simulé. Aucun argent n’est débité.",
    pay: "Payer",
    cancel: "Annuler",
  },
  en: {
    title: "Payment",
    total: "Amount to pay",
    card: "Demonstration card",
    notice: "Simulated payment page. No money moves.",
    pay: "Pay",
    cancel: "Cancel",
  },
};

const style = `:root { color-scheme: light dark; --line: light-dark(#d6d2c9, #3a4352); --soft: light-dark(#475162, #b4bac5) }
body { margin: 0; padding: 12vh 16px; font: 14px/1.5 Inter, system-ui, sans-serif;
  background: light-dark(#f4f2ec, #12161d); color: light-dark(#1a2332, #eceef2) }
main { max-width: 340px; margin: auto; padding: 28px; border: 1px solid var(--line); border-radius: 12px;
  background: light-dark(#fffefc, #1b212b) }
h1 { margin: 0 0 20px; font-size: 32px; font-weight: 600 }
p { margin: 0; color: var(--soft); overflow-wrap: anywhere }
.card { padding: 14px 0; border-block: 1px solid var(--line); display: flex; justify-content: space-between }
form { display: grid; gap: 8px; margin: 20px 0 }
button { min-height: 48px; border: 1px solid var(--line); border-radius: 8px; background: none; color: inherit;
  font: inherit; font-weight: 500; cursor: pointer }
button[value=paid] { border: 0; background: #0f766e; color: #fff }`;

export function renderCheckoutPage(cents: number, acceptLanguage = ""): string {
  const language = acceptLanguage.startsWith("fr") ? "fr" : "en";
  const { title, total, card, notice, pay, cancel } = words[language];
  const amount = new Intl.NumberFormat(language, { style: "currency", currency: "EUR" }).format(cents / 100);
  return `<!doctype html><html lang="${language}"><meta charset="utf-8"><title>${title}</title>
<meta name="viewport" content="width=device-width, initial-scale=1"><style>${style}</style>
<main><p>${total}</p><h1>${amount}</h1><p class="card"><span>${card}</span><span>•••• 4242</span></p>
<form method="post"><button name="end" value="paid">${pay}</button><button name="end" value="canceled">${cancel}</button></form>
<p>${notice}</p></main></html>`;
}
