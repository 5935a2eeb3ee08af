// Shows one group of settings, on a page or in a drawer. The URL says which setting is open, and of which box.
import { Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { SettingView } from "#features/settings/routes/settings.ts";
import { useAddressParams } from "#shared/address.ts";
import { NativeSelectField } from "#shared/forms/choices.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { Hint, PendingPage, StatusBadge } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { apiQuery } from "#shared/queries.ts";
import { nameActor } from "#words/actors.ts";
import { Section } from "../frame/section.tsx";
import { FixedNote, isFixedSetting } from "../inputs/setting-input.tsx";
import { usePermissions } from "../permissions.tsx";
import { settingsQuery } from "../queries.ts";
import { RestartOffer } from "./restart.tsx";
import classes from "./setting-group.module.css";
import { isMoneySetting, type SettingGroupName, settingGroups } from "./setting-groups.ts";
import { toTypedText } from "./setting-lists.ts";
import { SettingsForm } from "./settings-form.tsx";

export function SettingGroup({ group }: { readonly group: SettingGroupName }) {
  const { say } = useWords();
  const { names: all, isOnPage, isOneForm, hint } = settingGroups[group];
  const showsMoney = usePermissions()("money.shown");
  const names = all.filter((name) => showsMoney || !isMoneySetting(name));
  const { params, put, bind } = useAddressParams();
  const own = useQuery(settingsQuery).data;
  const boxes = own?.boxes ?? [];
  const box = boxes.find(({ id, here }) => id === params.get("of") && !here)?.id;
  const { data: view, error } = useQuery(
    box ? apiQuery("GET /api/v1/settings", { query: { box } }) : settingsQuery,
  );
  if (!view) return <PendingPage error={error} height={names.length * 48} />;
  const settings = names.flatMap((name) => view.settings.find((setting) => setting.name === name) ?? []);
  const differsByBox = boxes.length > 1 && settings.some(({ scope }) => scope === "box");
  const content = (
    <Stack key={box} gap="sm">
      {hint && <Hint>{say(hint)}</Hint>}
      {(differsByBox || box) && (
        <NativeSelectField
          label={say("settings.box")}
          data={boxes.map(({ id, name, here }) => ({ value: here ? "" : id, label: name }))}
          {...bind("of")}
        />
      )}
      {!box && settings.some(({ waits }) => waits) && <RestartOffer />}
      {isOneForm ? (
        <SettingsForm
          view={view}
          box={box}
          names={names}
          close={() => put({ settings: "", setting: "", of: "" })}
        />
      ) : (
        <ul className={classes.list}>
          {settings.map((setting) => (
            <li key={setting.name} data-setting={setting.name}>
              {params.get("setting") === setting.name ? (
                <SettingsForm
                  view={view}
                  box={box}
                  names={[setting.name]}
                  close={() => put({ setting: "" })}
                />
              ) : (
                <SettingRow
                  setting={setting}
                  showsScope={boxes.length > 1}
                  editAt={`?${new URLSearchParams({ ...Object.fromEntries(params), setting: setting.name })}`}
                />
              )}
            </li>
          ))}
        </ul>
      )}
    </Stack>
  );
  if (!isOnPage) return content;
  return (
    <Section title={say(`settings.group.${group}`)} id={group}>
      {content}
    </Section>
  );
}

interface RowProps {
  readonly setting: SettingView;
  readonly showsScope: boolean;
  readonly editAt: string;
}

function SettingRow({ setting, showsScope, editAt }: RowProps) {
  const words = useWords();
  const { say, when } = words;
  const { label, what, waits, changed, source, override } = setting;
  return (
    <div className={classes.row}>
      <div>
        <Text fw={500}>{label}</Text>
        <Hint>{what}</Hint>
      </div>
      <div>
        <Text lineClamp={3} dir="auto">
          {formatValue(words, setting)}
        </Text>
        {waits && <StatusBadge tone="waiting">{say("settings.waits")}</StatusBadge>}
        {override && <Hint>{say(`settings.override.${override}`)}</Hint>}
        {showsScope && !override && <Hint>{say(`settings.scope.${setting.scope}`)}</Hint>}
        <Hint>
          {isFixedSetting(setting) && <FixedNote setting={setting} />}
          {source === "box" &&
            changed?.by &&
            say("settings.changed.by", {
              by: nameActor(words.language, changed, "within"),
              at: when(changed.at),
            })}
        </Hint>
      </div>
      {!isFixedSetting(setting) && (
        <PageLink href={editAt} size="sm" aria-label={say("settings.edit", { label })}>
          {say("service.change")}
        </PageLink>
      )}
    </div>
  );
}

function formatValue(
  { say, language }: Words,
  { name, kind, value, secret, source, options, optionLabels }: SettingView,
): string {
  if (secret) return source === "default" ? say("settings.value.unset") : "••••••••";
  if (kind === "yes") return say(value === "true" ? "settings.value.yes" : "settings.value.no");
  return (
    optionLabels?.[options?.indexOf(value) ?? -1] ??
    (toTypedText({ name, kind }, value, language) || say("settings.value.empty"))
  );
}
