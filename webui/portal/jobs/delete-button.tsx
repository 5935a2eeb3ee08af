// The bin that deletes one waiting job, or all that are ticked.
import { ActionIcon } from "@mantine/core";
import { IconTrash } from "@tabler/icons-react";

export const DeleteButton = ({ label, remove }: { readonly label: string; readonly remove: () => void }) => (
  <ActionIcon variant="subtle" color="red" size={44} aria-label={label} title={label} onClick={remove}>
    <IconTrash aria-hidden />
  </ActionIcon>
);
