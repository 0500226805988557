import { Label } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import type { Labels } from '../api';
import type { Pair } from './form';
import { NONE } from './format';
import { PairsField } from './PairsField';

export const labelTexts = (labels: Labels = {}) => Object.entries(labels).map(([key, value]) => `${key}=${value}`);

export function LabelList({ labels }: { labels?: Labels }) {
  const texts = labelTexts(labels);
  if (texts.length === 0) return NONE;
  return (
    <span className="upm-row upm-labels">
      {texts.map((text) => (
        <Label key={text} isCompact variant="outline">
          {text}
        </Label>
      ))}
    </span>
  );
}

interface Props {
  name: string;
  label?: string;
  help: string;
  value: Pair[];
  onChange: (pairs: Pair[]) => void;
}

export function LabelsField({ label, ...field }: Props) {
  const { t } = useTranslation();
  return (
    <PairsField
      {...field}
      label={label ?? t('nodes.labels')}
      keyLabel={t('create.label')}
      valueLabel={t('common.value')}
      addLabel={t('create.addLabel')}
    />
  );
}
