// Scrolls to the reason why a drawer's form was refused. The buttons stay in sight while most of a long form
// does not, so a refusal would otherwise look as if nothing had happened.

/** Watches a submitted form until it shows an invalid field or a new alert, or until the user types again. */
export function revealRefusal({ target: form }: { readonly target: EventTarget }): void {
  if (!(form instanceof HTMLFormElement)) return;
  const listAlerts = (): Element[] => [...form.querySelectorAll("[role=alert]")];
  const oldAlerts = listAlerts();
  const reveal = (): void => {
    const refusal =
      form.querySelector("[aria-invalid=true]") ?? listAlerts().find((alert) => !oldAlerts.includes(alert));
    if (!refusal) return;
    observer.disconnect();
    refusal.scrollIntoView({ block: "center" });
  };
  const observer = new MutationObserver(reveal);
  observer.observe(form, { subtree: true, childList: true, attributeFilter: ["aria-invalid"] });
  form.addEventListener("input", () => observer.disconnect(), { once: true });
  // A field that was already invalid causes no mutation.
  requestAnimationFrame(reveal);
}
