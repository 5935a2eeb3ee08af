// Shows the one way by which a device proves whose it is, and waits for its first document.
import { Anchor, Button, Group, Stack, Text, Title } from "@mantine/core";
import { IconClock, IconCopy, IconDownload } from "@tabler/icons-react";
import { type ReactNode, useState } from "react";
import type { MeView } from "#features/people/routes/me.ts";
import type { MyAddressesView } from "#features/printers/routes/my-addresses.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { DeviceReady, useFirstPasswordJob } from "./device-ready.tsx";
import {
  DeviceSteps,
  hasScript,
  OtherMeans,
  profilePath,
  SetupValues,
  Steps,
  toSteps,
} from "./device-steps.tsx";
import classes from "./devices.module.css";
import { type DeviceSystem, setupMeans, withHostname } from "./systems.ts";
import { readOwnAddressId, saveOwnAddressId } from "./this-device.ts";

interface Props extends Pick<MyAddressesView, "addresses"> {
  readonly me: MeView;
  readonly system: DeviceSystem;
  readonly queue: MyAddressesView["queues"][number];
  readonly isThisDevice: boolean;
  readonly queueChoice: ReactNode;
  readonly uploadButton: ReactNode;
  readonly otherDeviceLink: ReactNode;
}

export function DeviceSetup(props: Props) {
  const { me, system, queue, uploadButton, otherDeviceLink } = props;
  const { say } = useWords();
  const [showsHelp, setShowsHelp] = useState(false);
  const [prefersAddress, setPrefersAddress] = useState(false);
  const address = usePersonalAddress(props);
  const usesPassword = queue.asksPassword && (system === "ios" || system === "mac") && !prefersAddress;
  const passwordJob = useFirstPasswordJob(usesPassword);
  const firstUsedAt = address.firstUsedAt ?? passwordJob?.at;
  const showHelp = (): void => {
    if (firstUsedAt !== undefined) address.forget();
    if (passwordJob) setPrefersAddress(true);
    setShowsHelp(!showsHelp);
  };
  const links = (
    <Group gap={0} className={classes.links}>
      {otherDeviceLink}
      <Button variant="subtle" px="xs" aria-expanded={showsHelp} onClick={showHelp}>
        {say("adding.help")}
      </Button>
    </Group>
  );
  if (firstUsedAt !== undefined)
    return (
      <DeviceReady me={me} firstUsedAt={firstUsedAt}>
        {uploadButton}
        {links}
      </DeviceReady>
    );
  return (
    <>
      <Heading {...props} />
      <Group gap="xs">
        <Hint>{say("adding.upload")}</Hint>
        {uploadButton}
      </Group>
      {props.queueChoice}
      {usesPassword ? (
        <Steps>
          {toSteps(say(`adding.password.${system}`, { name: queue.name }))}
          <li>{say("adding.password", { login: me.login })}</li>
        </Steps>
      ) : (
        <AddressSteps {...props} address={address} />
      )}
      <Group className={classes.waiting} gap="xs" wrap="nowrap" c="dimmed" role="status">
        <IconClock size={18} aria-hidden />
        {say("adding.waiting")}
      </Group>
      {links}
      {showsHelp && (
        <Stack gap="sm">
          <Text size="sm">{say(queue.fromAnywhere ? "adding.help.anywhere" : "adding.help.network")}</Text>
          {usesPassword && (
            <Button variant="default" className={classes.action} onClick={() => setPrefersAddress(true)}>
              {say("adding.help.address")}
            </Button>
          )}
          {!usesPassword && hasScript(system) && !address.setup && (
            <ActionButton action={address.make} className={classes.action}>
              {say("adding.prepare")}
            </ActionButton>
          )}
          {address.setup && <OtherMeans system={system} setup={address.setup} />}
          <Anchor href="/add" size="sm" py={10}>
            {say("adding.others")}
          </Anchor>
        </Stack>
      )}
    </>
  );
}

function Heading({ system, queue, isThisDevice }: Props) {
  const { say } = useWords();
  const device = system === "ios" && !navigator.userAgent.includes("iPhone") ? "ipad" : system;
  return (
    <div>
      <Title order={1} size="h3">
        {isThisDevice
          ? say(`adding.title.${device}`)
          : say("adding.title.other", { system: say(`trust.${system}`) })}
      </Title>
      <Text c="dimmed">
        {say("adding.what")}
        {queue.fromAnywhere && ` ${say("adding.anywhere")}`}
      </Text>
    </div>
  );
}

/** Makes a personal address on demand, and follows it until it is used or withdrawn. */
function usePersonalAddress({ system, queue, addresses, isThisDevice }: Props) {
  const { say } = useWords();
  const [awaitedId, setAwaitedId] = useState(() => (isThisDevice ? readOwnAddressId() : undefined));
  const make = useApiAction(
    "POST /api/v1/me/addresses",
    { body: { queue: queue.name, device: say(`trust.${system}`) } },
    {
      refetch: "after-success",
      onSuccess: (made) => {
        setAwaitedId(made.id);
        if (!isThisDevice) return;
        saveOwnAddressId(made.id);
        if (setupMeans[system] === "profile") location.assign(profilePath({ system, setup: made }));
      },
    },
  );
  const awaited = addresses.find((each) => each.id === awaitedId && each.queue === queue.name);
  const made = awaited && make.data;
  return {
    make,
    setup: made && {
      ...made,
      uri: queue.fromAnywhere ? made.uri : withHostname(location.hostname, made.uri),
    },
    firstUsedAt: awaited?.firstUsedAt,
    forget: () => setAwaitedId(undefined),
  };
}

const makeLabels = { address: "adding.copy", line: "page.copy", profile: "adding.profile" } as const;

function AddressSteps(props: Props & { readonly address: ReturnType<typeof usePersonalAddress> }) {
  const { say } = useWords();
  const { system, queue, isThisDevice, address } = props;
  const means = setupMeans[system];
  const Icon = means === "profile" ? IconDownload : IconCopy;
  return (
    <DeviceSteps system={system} uri={queue.uri} name={queue.personalName}>
      {say(`adding.step.${means}`)}
      {address.setup ? (
        <>
          <SetupValues system={system} setup={address.setup} copiesAtOnce={isThisDevice} />
          <Hint>{say("adding.once")}</Hint>
        </>
      ) : (
        <ActionButton
          action={address.make}
          variant="filled"
          className={classes.action}
          leftSection={isThisDevice && <Icon size={18} aria-hidden />}
        >
          {say(isThisDevice ? makeLabels[means] : "adding.prepare")}
        </ActionButton>
      )}
      <ProblemNotice error={address.make.error} />
    </DeviceSteps>
  );
}
