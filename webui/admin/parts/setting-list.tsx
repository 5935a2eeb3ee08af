// Lists settings as text. The URL says which setting is open for editing.
import { Anchor, Skeleton, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { Link, useSearchParams } from "wouter";
import type { SettingView } from "../../../daemon/features/settings/routes/settings.ts";
import { Hint, LoadError, StatusBadge } from "../../shared/states.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { settingsQuery } from "./queries.ts";
import { RestartOffer } from "./restart.tsx";
import { FixedNote, isFixedSetting } from "./setting-input.tsx";
import classes from "./setting-list.module.css";
import { SettingsForm } from "./settings-form.tsx";

export function SettingList({ names }: { readonly names: readonly string[] }) {
  const [search, setSearch] = useSearchParams();
  const { data: view, error } = useQuery(settingsQuery);
  if (error && !view) return <LoadError error={error} />;
  if (!view) return <Skeleton h={names.length * 48} />;
  const settings = names.flatMap((name) => view.settings.find((setting) => setting.name === name) ?? []);
  const buildSearch = (name: string): URLSearchParams =>
    new URLSearchParams({ ...Object.fromEntries(search), setting: name });
  return (
    <div>
      {settings.some(({ waits }) => waits) && <RestartOffer />}
      <ul className={classes.list}>
        {settings.map((setting) => (
          <li key={setting.name} data-setting={setting.name}>
            {search.get("setting") === setting.name ? (
              <SettingsForm
                view={view}
                names={[setting.name]}
                close={() => setSearch(buildSearch(""), { replace: true })}
              />
            ) : (
              <SettingRow setting={setting} editAt={`?${buildSearch(setting.name)}`} />
            )}
          </li>
        ))}
      </ul>
    </div>
  );
}

function SettingRow({ setting, editAt }: { readonly setting: SettingView; readonly editAt: string }) {
  const words = useWords();
  const { say, when } = words;
  const { label, what, waits, changed, source } = setting;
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
        <Hint>
          {isFixedSetting(setting) && <FixedNote setting={setting} />}
          {source === "box" &&
            changed &&
            say("settings.changed.by", { by: changed.byName ?? changed.by, at: when(changed.at) })}
        </Hint>
      </div>
      {!isFixedSetting(setting) && (
        <Anchor component={Link} href={editAt} size="sm" aria-label={say("settings.edit", { label })}>
          {say("service.change")}
        </Anchor>
      )}
    </div>
  );
}

function formatValue(
  { say }: Words,
  { kind, value, secret, source, options, optionLabels }: SettingView,
): string {
  if (secret) return source === "default" ? say("settings.value.default") : "••••••••";
  if (kind === "yes") return say(value === "true" ? "settings.value.yes" : "settings.value.no");
  return optionLabels?.[options?.indexOf(value) ?? -1] ?? (value || say("settings.value.empty"));
}
