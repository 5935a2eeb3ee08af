// Links that open another page of the app without loading it anew.
import { Anchor, type AnchorProps, Button, type ButtonProps, type ElementProps } from "@mantine/core";
import { Link } from "wouter";

type LinkProps<Look> = Look &
  Pick<ElementProps<"a">, "children" | "id" | "dir" | "title"> & {
    readonly href: string;
    readonly onClick?: () => void;
  };

export const PageLink = (props: LinkProps<AnchorProps>) => <Anchor component={Link} {...props} />;

export const LinkButton = (props: LinkProps<ButtonProps>) => (
  <Button component={Link} variant="default" {...props} />
);
