// Form for a few settings, which are saved together or not at all.
import { Button, Group, Text } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useRef } from "react";
import { useSearchParams } from "wouter";
import type { SettingsView, SettingView } from "#features/settings/routes/settings.ts";
import { useAction } from "#shared/actions.ts";
import { callApi, Problem } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton } from "#shared/forms/form.tsx";
import { type Language, useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { setAnswer } from "#shared/queries.ts";
import { isFixedSetting, SettingInput } from "../inputs/setting-input.tsx";
import { toApiText, toTypedText } from "./setting-lists.ts";
import { useHostCheck } from "./uncovered-hosts.tsx";

interface Props {
  readonly view: SettingsView;
  /** The id of the box whose settings these are, if not this one. */
  readonly box?: string | undefined;
  readonly names: readonly string[];
  /** Called after saving, and when the user cancels. */
  readonly close: () => void;
  /** Further fields, which are not saved. */
  readonly children?: ReactNode;
}

/** Typed texts by setting name. A setting that the user has not touched has no entry. */
type Edits = Readonly<Record<string, string>>;

/**
 * The settings that hold host names. Before saving, the form checks that the box's certificate authority may
 * issue certificates for them.
 */
const hostSettings = ["names", "network.domains"];

export function SettingsForm({ view, box, names, close, children }: Props) {
  const { say, language } = useWords();
  const show = (setting: SettingView, value = setting.value): string => toTypedText(setting, value, language);
  const { form, edits, save, error, isPending } = useSettingsEdits({ view, box, close });
  const hostCheck = useHostCheck(hostSettings.map((name) => edits[name] ?? "").join(" "));
  const errors = new Map(
    error instanceof Problem ? error.errors.map(({ field, detail }) => [field, detail]) : [],
  );
  // The box may refuse a change until another setting is given too, such as the password for a new server.
  // The form then adds a field for that setting.
  const shown = [...new Set([...names, ...Object.keys(edits), ...errors.keys()])].flatMap(
    (name) => view.settings.find((setting) => setting.name === name) ?? [],
  );
  const [search] = useSearchParams();
  const first = shown.find(({ name }) => name === search.get("setting")) ?? shown[0];
  const isConflict = error instanceof Problem && error.code === "settings-changed";
  const submit = (removed = {}): void => save({ ...toChanges(edits, shown, language), ...removed });
  return (
    <Form
      action={{ isPending, error }}
      record={[names, box]}
      isReady={!shown.every(isFixedSetting)}
      onSubmit={() => hostCheck.submit(() => submit())}
      gap="sm"
      maw={560}
    >
      {shown.map((setting) => (
        <div
          key={setting.name}
          data-no-draft={setting.secret || undefined}
          data-setting={names.length > 1 ? setting.name : undefined}
        >
          <SettingInput
            setting={setting}
            value={edits[setting.name] ?? show(setting)}
            change={(text) => form.setFieldValue("edits", { ...edits, [setting.name]: text })}
            error={errors.get(setting.name)}
            autoFocus={setting === first}
          />
          {names.length > 1 && setting.secret && setting.source === "box" && (
            <Button variant="subtle" size="compact-sm" onClick={() => submit({ [setting.name]: null })}>
              {say("settings.secret.remove")}
            </Button>
          )}
          {isConflict && !setting.secret && (
            <Text size="sm">{say("settings.now", { value: show(setting) || say("settings.nothing") })}</Text>
          )}
        </div>
      ))}
      {children}
      {hostCheck.notice}
      {!shown.some(({ name }) => errors.has(name)) && <ProblemNotice error={error} />}
      <Group gap="xs">
        <SubmitButton loading={isPending || hostCheck.isChecking}>
          {say(hostCheck.isWarning ? "admin.certificate.outside.save" : "page.save")}
        </SubmitButton>
        <Button variant="default" onClick={close}>
          {say("settings.undo")}
        </Button>
        {names.length === 1 && first?.source === "box" && (
          <Button variant="subtle" maw="100%" onClick={() => save({ [first.name]: null })}>
            {say("settings.default", {
              value: show(first, first.default).slice(0, 40) || say("settings.nothing"),
            })}
          </Button>
        )}
      </Group>
    </Form>
  );
}

/**
 * Converts the edits to the request's values. Emptying a setting whose default is empty resets it to the
 * default. A secret that is left empty is kept.
 */
const toChanges = (
  edits: Edits,
  settings: readonly SettingView[],
  language: Language,
): Record<string, string | null> =>
  Object.fromEntries(
    settings.flatMap((setting) => {
      const { name, default: standard } = setting;
      const text = edits[name];
      return text === undefined || (text === "" && setting.secret)
        ? []
        : [[name, text === "" && standard === "" ? null : toApiText(setting, text, language)]];
    }),
  );

/** Holds the edits and saves them. */
function useSettingsEdits({ view, box, close }: Omit<Props, "names">) {
  const client = useQueryClient();
  const meant = box ? { box } : {};
  const since = useRef(view.revision);
  const form = useFields<{ edits: Edits }>({ edits: {} });
  const { mutate, error, isPending } = useAction(async (values: Record<string, string | null>) => {
    try {
      const saved = await callApi("PATCH /api/v1/settings", {
        body: { since: since.current, values, ...meant },
      });
      if (!box) setAnswer(client, "GET /api/v1/settings", saved);
    } catch (refusal) {
      // The form now shows what the other person saved, so the next save may replace it.
      if (refusal instanceof Problem && refusal.code === "settings-changed")
        since.current = (await callApi("GET /api/v1/settings", { query: meant })).revision;
      throw refusal;
    }
  }, close);
  return { form, edits: form.values.edits, save: mutate, error, isPending };
}
