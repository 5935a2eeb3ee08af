// Renders the right input for a setting's type. Every value is edited as text, in the form that the API
// accepts.
import type { ReactNode } from "react";
import { useLocation } from "wouter";
import type { SettingView } from "#features/settings/routes/settings.ts";
import { NativeSelectField, SwitchField } from "#shared/forms/choices.tsx";
import { type Bound, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { PageLink } from "#shared/links.tsx";
import classes from "../settings/setting-group.module.css";
import { advancedUrl } from "../settings/setting-groups.ts";
import { settingSearchUrl } from "../urls.ts";
import { FileField } from "./file-inputs.tsx";
import { TextareaField } from "./textarea-field.tsx";

interface Props extends Bound<string> {
  readonly setting: SettingView;
  readonly error: ReactNode;
  readonly autoFocus?: boolean;
}

export const isFixedSetting = ({ source }: SettingView): boolean => source === "file" || source === "flag";

/** Says where a setting that the console cannot change is changed instead. Only "Advanced" names the file. */
export function FixedNote({ setting: { name, source, where = "" } }: { readonly setting: SettingView }) {
  const { say } = useWords();
  const [path] = useLocation();
  if (path !== advancedUrl)
    return (
      <PageLink href={settingSearchUrl(name)} inherit underline="always">
        {say("settings.fixed.elsewhere")}
      </PageLink>
    );
  return say(source === "file" ? "settings.fixed" : "settings.fixed.flag", { where });
}

const frenchExampleWords: Readonly<Record<string, string>> = {
  print: "impression",
  office: "accueil",
  technician: "technicien",
};

/**
 * Removes the quotes or brackets that an example has in the settings file, and translates its made-up names.
 */
function toFieldExample(example: string, language: string): string {
  const bare = example.replace(/^"(.*)"$|^\[([\w.@\\/, -]+)\]$/, "$1$2");
  return language === "fr" && bare.includes("site.example")
    ? bare.replace(/\w+/g, (word) => frenchExampleWords[word] ?? word)
    : bare;
}

export function SettingInput({ setting, value, change, error, autoFocus = false }: Props) {
  const { kind, label, what, options = [], optionLabels = options, secret, example } = setting;
  const { say, language } = useWords();
  const disabled = isFixedSetting(setting);
  const common = {
    label,
    description: disabled ? <FixedNote setting={setting} /> : what,
    error,
    disabled,
    autoFocus,
    // A drawer that opens gives the focus to this field.
    "data-autofocus": autoFocus || undefined,
    classNames: { input: classes.input, error: classes.error },
  };
  if (kind === "yes")
    return <SwitchField {...common} value={value === "true"} change={(isOn) => change(String(isOn))} />;
  const typed = { ...common, value, change };
  if (kind === "choice")
    return (
      <NativeSelectField
        {...typed}
        data={options.map((option, n) => ({ value: option, label: optionLabels[n] ?? option }))}
      />
    );
  const kept = setting.source === "box" ? say("secret.kept") : "";
  if (setting.name === "library.certificate")
    return (
      <FileField
        {...common}
        multiple
        placeholder={kept}
        onChange={async (files) => change((await Promise.all(files.map((file) => file.text()))).join("\n"))}
      />
    );
  const text = {
    ...typed,
    placeholder: secret ? kept : toFieldExample(example, language),
    spellCheck: false,
  };
  if (kind === "list")
    return (
      <TextareaField
        {...text}
        autosize
        minRows={2}
        maxRows={16}
        styles={{ input: { fontFamily: "monospace" } }}
      />
    );
  return (
    <TextField {...text} type={secret ? "password" : "text"} autoComplete={secret ? "new-password" : "off"} />
  );
}
