import { Button } from '@patternfly/react-core';
import CheckIcon from '@patternfly/react-icons/dist/esm/icons/check-icon';
import CopyIcon from '@patternfly/react-icons/dist/esm/icons/copy-icon';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';

async function copyText(text: string) {
  if (window.isSecureContext) return navigator.clipboard.writeText(text);
  // Pages that are served over plain HTTP have no Clipboard API.
  const fill = (event: ClipboardEvent) => {
    event.clipboardData?.setData('text/plain', text);
    event.preventDefault();
  };
  document.addEventListener('copy', fill);
  const copied = document.execCommand('copy');
  document.removeEventListener('copy', fill);
  if (!copied) throw new Error('The browser refused to copy.');
}

/** @param label what is copied, such as "Command" */
export function CopyButton({ text, label }: { text: string; label: string }) {
  const { t } = useTranslation();
  const [result, setResult] = useState<'copied' | 'copyFailed'>();
  useEffect(() => {
    if (!result) return;
    const timer = setTimeout(() => setResult(undefined), 2500);
    return () => clearTimeout(timer);
  }, [result]);
  return (
    <span className="upm-copy">
      <span role="status" className="upm-small">
        {result && t(`common.${result}`)}
      </span>
      <Button
        variant="plain"
        size="sm"
        aria-label={t('common.copyThing', { thing: label })}
        icon={result === 'copied' ? <CheckIcon /> : <CopyIcon />}
        onClick={() =>
          void copyText(text).then(
            () => setResult('copied'),
            () => setResult('copyFailed'),
          )
        }
      />
    </span>
  );
}

/** A command, or another short text, with a button that copies it. */
export function CommandLine({ command, label }: { command: string; label?: string }) {
  const { t } = useTranslation();
  return (
    <div className="upm-code">
      <code>{command}</code>
      <CopyButton text={command} label={label ?? t('common.command')} />
    </div>
  );
}

/** The command that does the same as the page or dialog. */
export function SameCommand({ command }: { command: string }) {
  const { t } = useTranslation();
  return (
    <div className="upm-stack upm-tight">
      <span className="upm-subtle upm-small">{t('change.command')}</span>
      <CommandLine command={command} />
    </div>
  );
}

/** Several lines, such as YAML, with a button that copies them. */
export function CodeBlock({ text, label }: { text: string; label: string }) {
  return (
    <div className="upm-code">
      <pre tabIndex={0} role="group" aria-label={label}>
        {text}
      </pre>
      <CopyButton text={text} label={label} />
    </div>
  );
}

const DIFF_CLASSES: Record<string, string> = { '+': 'upm-added', '-': 'upm-removed' };

/** Lines with the prefixes - and +. */
export function Diff({ lines, label }: { lines: string[]; label: string }) {
  return (
    <div className="upm-code">
      <pre tabIndex={0} role="group" aria-label={label}>
        {lines.map((line, index) => (
          <div key={index} className={DIFF_CLASSES[line.charAt(0)]}>
            {line || ' '}
          </div>
        ))}
      </pre>
    </div>
  );
}
