import type { Backup } from '../api';

/** The value of a restore's field until that asks for the end of the archived logs. */
export const LATEST_STATE = 'latest';

/** Returns the fields of a restore that name one of the databases that have had a name, and ask for its latest state. */
export const latestStateAfter = (backup?: string) => ({ backup, until: backup && LATEST_STATE });

/** Whether archived logs can be replayed after it. A snapshot that is named is restored alone. */
export const canContinue = ({ restorable, content }: Backup) => restorable && content !== 'snapshot';

/** Returns the backup that stands for a database. The list has that database's backups, newest first. */
export const lastRestorable = (backups: Backup[]) => backups.find(canContinue);
