import { Button, type ButtonProps } from '@patternfly/react-core';
import { Link } from 'react-router';

/** A link to a page of the console that looks like a button. */
export function LinkButton({ to, ...props }: { to: string } & Omit<ButtonProps, 'component' | 'ref'>) {
  return <Button component={Link} {...{ to }} {...props} />;
}
