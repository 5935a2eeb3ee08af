// Leads to the reason why a form was refused. Its button may be in sight while most of the form is not, so a refusal
// would otherwise look as if nothing had happened.

/** Watches a submitted form until it shows an invalid field or a new alert, or until the user types again. */
export function revealRefusal(form: HTMLElement): void {
  const listAlerts = (): HTMLElement[] => [...form.querySelectorAll<HTMLElement>("[role=alert]")];
  const oldAlerts = listAlerts();
  const stop = (): void => {
    observer.disconnect();
    cancelAnimationFrame(frame);
  };
  const reveal = (): void => {
    const field = form.querySelector<HTMLElement>("[aria-invalid=true]");
    const refusal = field ?? listAlerts().find((alert) => !oldAlerts.includes(alert));
    if (!refusal) return;
    // The observer calls again as the section opens.
    if (unfold(refusal)) return;
    field?.focus({ preventScroll: true });
    // Focusing a drop-down opens its list over the error message, so close the list after React has rendered it.
    if (field?.matches("[aria-haspopup]"))
      setTimeout(() => field.dispatchEvent(new Event("focusout", { bubbles: true })));
    refusal.scrollIntoView({ block: "center" });
    if (!refusal.closest("[inert]") && !field?.matches(":disabled")) stop();
  };
  const observer = new MutationObserver(reveal);
  observer.observe(form, { subtree: true, childList: true, attributes: true });
  form.addEventListener("input", stop, { once: true });
  // A field that was already invalid causes no mutation.
  const frame = requestAnimationFrame(reveal);
}

/** Opens the folded section around an element, and says whether that takes a moment. */
function unfold(element: Element): boolean {
  element.closest("details")?.setAttribute("open", "");
  const control = element
    .closest(".mantine-Accordion-item")
    ?.querySelector<HTMLElement>(".mantine-Accordion-control[aria-expanded=false]");
  control?.click();
  return Boolean(control);
}
