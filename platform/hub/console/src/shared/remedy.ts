import { createContext, type ComponentType } from 'react';
import type { Remedy } from '../api';

/** The button that opens a refusal's remedy. A page provides it if it has that dialog. */
export const RemedyAction = createContext<ComponentType<{ remedy: Remedy; onOpen?: () => void }> | undefined>(
  undefined,
);
