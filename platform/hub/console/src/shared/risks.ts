import type { RiskKind } from '../api';

export const RISK_KINDS: RiskKind[] = ['losesData', 'reducesRecovery', 'widensAccess', 'interruptsClients'];
