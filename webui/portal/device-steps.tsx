// Steps by which a device of one system gets a queue: its values to copy, its profile, its script.
import { Anchor, Button, Group, List, Stack, Text } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { ask } from "../shared/api.ts";
import { Copied } from "../shared/copied.tsx";
import { lazyComponent } from "../shared/lazy-component.tsx";
import { useWords } from "../shared/words.tsx";
import classes from "./devices.module.css";
import { type System, systemOf, toldTo } from "./systems.ts";

const Code = lazyComponent(() => import("../shared/code.tsx").then((file) => file.default), {
  coming: <svg className={classes.code} aria-hidden />,
});

/** Paths of the files that set the printer up. */
export interface DeviceFiles {
  readonly profile: string;
  readonly scripts: { readonly shell: string; readonly powershell: string };
}

interface StepsProps {
  readonly system: System;
  readonly uri: string;
  /** Name of the printer in the device's list. */
  readonly name: string;
  readonly files: DeviceFiles;
}

export function DeviceSteps({ system, uri, name, files }: StepsProps) {
  const { say } = useWords();
  const byProfile = system === "ios" || system === "mac";
  const isHere = systemOf(navigator) === system;
  const steps = say(`adding.${system}.steps`, {
    name,
    scheme: uri.startsWith("ipps") ? "IPPS" : "IPP",
  }).split("\n");
  return (
    <Stack gap="md">
      <Trust system={system} uri={uri} />
      <List type="ordered" spacing={4}>
        {steps.map((step) => (
          <List.Item key={step}>{step}</List.Item>
        ))}
      </List>
      {toldTo(system, uri).map(({ label, value }) => (
        <Copied key={label} label={say(label)} value={value} />
      ))}
      {byProfile && (
        <Group>
          <Button
            component="a"
            href={files.profile}
            variant="default"
            leftSection={<IconDownload size={18} aria-hidden />}
          >
            {say("adding.profile")}
          </Button>
        </Group>
      )}
      {(system === "windows" || system === "mac" || system === "linux") && (
        <div>
          <Text size="sm">{say(`adding.script.${system}`)}</Text>
          <Anchor
            href={system === "windows" ? files.scripts.powershell : files.scripts.shell}
            download
            size="sm"
            underline="always"
          >
            {say("adding.script")}
          </Anchor>
        </div>
      )}
      {!isHere && (system === "ios" || system === "android") && (
        <div>
          <Text size="sm">{say("adding.scan")}</Text>
          <Code
            className={classes.code}
            text={byProfile ? `${window.location.origin}${files.profile}` : uri}
            label={say(byProfile ? "adding.profile" : "adding.address")}
          />
        </div>
      )}
    </Stack>
  );
}

/** The systems that refuse a certificate they do not know; the others ask, or keep the first. */
const strict: readonly System[] = ["windows", "chromeos"];

function Trust({ system, uri }: Pick<StepsProps, "system" | "uri">) {
  const { say } = useWords();
  const { data } = useQuery({ queryKey: ["trust"], queryFn: () => ask("GET /api/v1/trust") });
  if (data?.source !== "own" || !uri.startsWith("ipps") || !strict.includes(system)) return null;
  return (
    <Text size="sm">
      {`${say("adding.trust")} `}
      <Anchor href="/trust" size="sm" underline="always">
        {say("adding.trust.how")}
      </Anchor>
    </Text>
  );
}
