// Buttons that recur on many pages.
import { Button, type ButtonProps, Group } from "@mantine/core";
import { IconDownload, IconPlus } from "@tabler/icons-react";
import { ProblemNotice } from "./layout/states.tsx";

interface ActionButtonProps extends ButtonProps {
  readonly action: { readonly mutate: () => void; readonly isPending: boolean };
}

/** Runs an action, and spins until it ends. */
export function ActionButton({ action, ...props }: ActionButtonProps) {
  return <Button variant="default" loading={action.isPending} onClick={() => action.mutate()} {...props} />;
}

/** An action's button in a row of its own, and its error. */
export function ActionRow(props: ActionButtonProps & { readonly action: { readonly error: unknown } }) {
  return (
    <>
      <Group>
        <ActionButton {...props} />
      </Group>
      <ProblemNotice error={props.action.error} />
    </>
  );
}

export function AddButton(props: ButtonProps & { readonly onClick: () => void }) {
  return <Button leftSection={<IconPlus size={18} aria-hidden />} {...props} />;
}

/** A link to a file, which looks like a button. */
export function DownloadLink(
  props: ButtonProps & { readonly href: string; readonly download?: string | boolean },
) {
  return (
    <Button component="a" variant="default" leftSection={<IconDownload size={18} aria-hidden />} {...props} />
  );
}
