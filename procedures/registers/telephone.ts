import type { Field } from '../engine/procedure.ts'

/** A question of a register that asks for a telephone. */
export const telephone = { type: 'text', telephone: true, listed: true } as const satisfies Omit<Field, 'words'>
