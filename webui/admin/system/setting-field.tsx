// Field for one setting, with its description, allowed values and source, and a button that resets it.
import { Badge, Button, Group, NativeSelect, Stack, Switch, Text, Textarea, TextInput } from "@mantine/core";
import { IconArrowBackUp, IconLock } from "@tabler/icons-react";
import type { SettingView } from "../../../daemon/features/system/routes/settings.ts";
import { StatusBadge } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import classes from "./settings.module.css";

interface Props {
  readonly setting: SettingView;
  /** The unsaved value: null means reset to the default, undefined means not edited. */
  readonly typed: string | null | undefined;
  readonly error: string | undefined;
  /** Called with the edited value: null resets the setting to its default, undefined discards the edit. */
  readonly type: (value: string | null | undefined) => void;
}

export function SettingField({ setting, typed, error, type }: Props) {
  const { say, language } = useWords();
  const { name, what, mustBe, value, source, where } = setting;
  const displayedValue = typed === undefined ? value : (typed ?? setting.default);
  const isFixed = source === "file" || source === "flag" || source === "cluster";
  const change = (text: string): void =>
    type(text === value ? undefined : text === "" && setting.default === "" ? null : text);
  // Three kinds of setting have no format hint in their description: choices, yes/no settings and commonly
  // used settings. They show the expected format only in the error message for an invalid value.
  const isPlain = setting.kind === "choice" || setting.kind === "yes" || setting.usual !== undefined;
  const description = isPlain ? (
    what
  ) : (
    <>
      {what}{" "}
      <span style={{ whiteSpace: "nowrap" }}>
        {say("settings.must")}
        {language === "fr" ? "\u00a0:" : ":"}
      </span>{" "}
      {mustBe}.
    </>
  );
  return (
    <Stack gap={4} data-setting={name}>
      <SettingInput
        setting={setting}
        shown={displayedValue}
        change={change}
        common={{
          label: setting.label,
          description,
          error,
          disabled: isFixed,
          classNames: { input: classes.input, error: classes.error },
        }}
      />
      <Group gap="xs" mih={30}>
        {isFixed && (
          <Group gap={4} wrap="nowrap">
            <IconLock size={16} aria-hidden />
            <Text size="sm" c="dimmed">
              {source === "cluster"
                ? say("settings.fixed.cluster")
                : say(source === "file" ? "settings.fixed" : "settings.fixed.flag", { where: where ?? "" })}
            </Text>
          </Group>
        )}
        {typed !== undefined && <StatusBadge tone="waiting">{say("settings.unsaved")}</StatusBadge>}
        {typed === undefined && setting.waits && (
          <StatusBadge tone="waiting">{say("settings.waits")}</StatusBadge>
        )}
        {source === "box" && typed === undefined && <ChangedBadge setting={setting} />}
        {typed !== undefined && typed !== null && value !== displayedValue && !setting.secret && (
          <Text size="sm" c="dimmed">
            {say("settings.now", { value: value === "" ? say("settings.nothing") : truncate(value) })}
          </Text>
        )}
        <ResetButton setting={setting} typed={typed} type={type} />
      </Group>
    </Stack>
  );
}

function ChangedBadge({ setting: { changed } }: { readonly setting: SettingView }) {
  const { say, when } = useWords();
  return (
    <Badge variant="light" c="var(--mantine-color-text)" tt="none" fw={500} size="lg" maw="100%">
      {changed
        ? say("settings.changed.by", { by: changed.by, at: when(changed.at) })
        : say("settings.changed")}
    </Badge>
  );
}

/** Button that discards an unsaved edit, or else resets a saved value to the default. */
function ResetButton({ setting, typed, type }: Pick<Props, "setting" | "typed" | "type">) {
  const { say } = useWords();
  if (typed === undefined && setting.source !== "box") return null;
  const defaultText = setting.default === "" ? say("settings.nothing") : truncate(setting.default);
  return (
    <Button
      size="compact-sm"
      variant="subtle"
      leftSection={<IconArrowBackUp size={16} aria-hidden />}
      aria-label={`${setting.label} : ${typed === undefined ? say("settings.default", { value: defaultText }) : say("settings.undo")}`}
      onClick={() => type(typed === undefined ? null : undefined)}
    >
      {typed === undefined ? say("settings.default", { value: defaultText }) : say("settings.undo")}
    </Button>
  );
}

const truncate = (text: string): string => (text.length > 40 ? `${text.slice(0, 40)}…` : text);

/**
 * Converts an example from the config file's syntax to what is typed in a field, by removing enclosing quotes
 * or brackets.
 */
const toFieldExample = (example: string): string => example.replace(/^"(.*)"$|^\[([\w.@\\, -]+)\]$/, "$1$2");

interface SettingInputProps {
  readonly setting: SettingView;
  readonly shown: string;
  readonly change: (text: string) => void;
  readonly common: object;
}

function SettingInput({
  setting: { kind, options = [], optionLabels = options, secret, example },
  shown,
  change,
  common,
}: SettingInputProps) {
  switch (kind) {
    case "choice":
      return (
        <NativeSelect
          {...common}
          data={options.map((value, n) => ({ value, label: optionLabels[n] ?? value }))}
          value={shown}
          onChange={(event) => change(event.currentTarget.value)}
        />
      );
    case "yes":
      return (
        <Switch
          {...common}
          checked={shown === "true"}
          onChange={(event) => change(String(event.currentTarget.checked))}
        />
      );
    case "list":
      return (
        <Textarea
          {...common}
          value={shown}
          placeholder={toFieldExample(example)}
          autosize
          minRows={2}
          maxRows={16}
          spellCheck={false}
          styles={{ input: { fontFamily: "var(--mantine-font-family-monospace)" } }}
          onChange={(event) => change(event.currentTarget.value)}
        />
      );
    default:
      return (
        <TextInput
          {...common}
          type={secret ? "password" : "text"}
          autoComplete="off"
          spellCheck={false}
          value={shown}
          placeholder={toFieldExample(example)}
          onChange={(event) => change(event.currentTarget.value)}
        />
      );
  }
}
