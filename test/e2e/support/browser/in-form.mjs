// What the check of every form runs inside a page. `installFormTools` puts it into the global `formTools`.
export function installFormTools() {
  const isShown = (element) => element.checkVisibility({ visibilityProperty: true });
  const topLayer = () => [...document.querySelectorAll("[role=dialog], [role=menu]")].findLast(isShown);
  const textOf = (element) => (element.ariaLabel ?? element.textContent).replace(/\d+/g, "0").trim();
  const labelOf = (field) => field.labels?.[0]?.firstChild?.textContent || field.ariaLabel || "";
  const fieldsOf = (form) =>
    [...form.querySelectorAll("input, textarea")].filter(
      (field) =>
        isShown(field) &&
        !field.matches(
          ":disabled, [readonly], [type=checkbox], [type=radio], [type=file], [type=search], [type=color], .mantine-Select-input, [data-type]",
        ),
    );
  const kindOf = (field) => {
    if (field.matches("[inputmode=decimal].figures")) return "amount";
    if (field.matches("[type=password]")) return "password";
    if (field.matches("[inputmode=decimal], [inputmode=numeric]")) return "number";
    return field.matches("[type=text], :not([type])") ? "text" : field.type;
  };
  const nameOf = (form) => fieldsOf(form).map(labelOf).join(" | ").replace(/\d+/g, "0");
  const forms = () =>
    [...(topLayer() ?? document).querySelectorAll("form")].filter((form) => fieldsOf(form).length > 0);
  const formOf = (name) =>
    forms().find((form) => nameOf(form) === name) ??
    // Typing can bring further fields.
    forms().find((form) => nameOf(form).split(" | ")[0] === name.split(" | ")[0]);
  const buttons = () =>
    [
      ...(topLayer() ?? document.querySelector("main") ?? document).querySelectorAll(
        "button, tbody [type=checkbox]",
      ),
    ].filter(
      (each) =>
        isShown(each) &&
        !each.matches(":disabled, form *, thead *, tr + tr *, .mantine-CloseButton-root, [role=switch]"),
    );
  const isInSight = (element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint(x + Math.min(width / 2, 20), y + height / 2));
  };
  globalThis.formTools = {
    listButtons: () => {
      for (const section of document.querySelectorAll("details")) section.open = true;
      return [...new Set(buttons().map(textOf))];
    },
    press: (label) => {
      const button = buttons().find((each) => textOf(each) === label);
      button?.click();
      return button !== undefined;
    },
    listForms: () => {
      for (const section of document.querySelectorAll("details")) section.open = true;
      return forms().map(nameOf);
    },
    read: (name) => {
      const form = formOf(name);
      if (!form) return undefined;
      const messageOf = (field) =>
        (field.getAttribute("aria-describedby") ?? "")
          .split(" ")
          .map((id) => document.getElementById(id))
          .find((each) => each?.matches(".mantine-InputWrapper-error"));
      const describe = (field) => ({
        label: labelOf(field),
        kind: kindOf(field),
        value: field.value,
        isPrivate: field.closest("[data-no-draft]") !== null,
      });
      return {
        fields: fieldsOf(form).map(describe),
        canSend: form.querySelector("[type=submit]")?.disabled !== true,
        alerts: [...form.querySelectorAll("[role=alert]")].map((alert) => alert.textContent),
        mistakes: [...form.querySelectorAll("[aria-invalid=true]")].map((field) => ({
          label: labelOf(field),
          message: messageOf(field)?.textContent ?? "",
          isInSight: messageOf(field) !== undefined && isInSight(messageOf(field)),
          hasFocus: document.activeElement === field,
        })),
      };
    },
    type: async ([name, values]) => {
      for (const [index, value] of values.entries()) {
        const field = formOf(name) && fieldsOf(formOf(name))[index];
        if (!field || value === null || field.value === value) continue;
        field.focus();
        Reflect.set(Object.getPrototypeOf(field), "value", value, field);
        field.dispatchEvent(new Event("input", { bubbles: true }));
        await Promise.resolve();
        field.blur();
        await Promise.resolve();
      }
    },
    send: (name) => {
      const form = formOf(name);
      const button = form?.querySelector("[type=submit]");
      if (!form || button?.disabled) return false;
      if (button) button.click();
      else form.requestSubmit();
      return true;
    },
  };
}
