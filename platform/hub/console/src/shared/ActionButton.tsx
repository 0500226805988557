import { Button, Tooltip, type ButtonProps } from '@patternfly/react-core';
import { useId, useRef } from 'react';

interface Props extends Omit<ButtonProps, 'isDisabled' | 'isAriaDisabled' | 'ref'> {
  /** Disables the button. It stays focusable, and shows this as its tooltip. */
  disabledReason?: string | false;
}

// Screen readers expect content inside of a landmark.
const landmark = () =>
  document.querySelector<HTMLElement>('[role=dialog]') ?? document.querySelector('main') ?? document.body;

/** It ignores the second click of a double click, which would hit the next step's button in the same place. */
export function ActionButton({ disabledReason, onClick, ...props }: Props) {
  const id = useId();
  const button = useRef<HTMLButtonElement>(null);
  // The tooltip is a sibling, so that the button keeps the focus when it is enabled or disabled.
  return (
    <>
      <Button
        {...props}
        onClick={(event) => (event.detail > 1 ? event.preventDefault() : onClick?.(event))}
        {...(disabledReason && { isAriaDisabled: true, 'aria-describedby': id })}
        ref={button}
      />
      {disabledReason && (
        <>
          <Tooltip content={disabledReason} aria="none" triggerRef={button} appendTo={landmark} />
          <span id={id} hidden>
            {disabledReason}
          </span>
        </>
      )}
    </>
  );
}
