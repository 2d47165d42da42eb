import type { Field } from '../engine/procedure.ts'

/** Shared settings for a register's telephone field. */
export const telephone = { type: 'text', telephone: true, listed: true } as const satisfies Omit<Field, 'words'>
