import { useTranslation } from 'react-i18next';
import { formatTime, splitAtTimes } from './format';

/** A message of the server. Its times are in the browser's zone, like all others in the console. */
export function Message({ text }: { text: string }) {
  const { language } = useTranslation().i18n;
  return splitAtTimes(text).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <time key={index} dateTime={part} title={part}>
        {formatTime(part, language)}
      </time>
    ),
  );
}
