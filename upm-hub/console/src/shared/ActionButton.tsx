import { Button, Tooltip, type ButtonProps } from '@patternfly/react-core';
import { useId } from 'react';

interface Props extends Omit<ButtonProps, 'isDisabled' | 'isAriaDisabled' | 'ref'> {
  /** Disables the button. It stays focusable, and shows this as its tooltip. */
  disabledReason?: string | false;
}

export function ActionButton({ disabledReason, ...props }: Props) {
  const id = useId();
  if (!disabledReason) return <Button {...props} />;
  return (
    <>
      <Tooltip
        content={disabledReason}
        aria="none"
        appendTo={() =>
          document.querySelector<HTMLElement>('[role=dialog]') ?? document.querySelector('main') ?? document.body
        }
      >
        <Button {...props} isAriaDisabled aria-describedby={id} />
      </Tooltip>
      <span id={id} hidden>
        {disabledReason}
      </span>
    </>
  );
}
