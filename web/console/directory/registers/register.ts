/** Types for a register and its entries. */
import type { ReturnsOf } from '#contract/operation'
import type { listRegisters, putEntry } from '#contract/directory/registers'
import type { CompiledCondition, Form } from '#procedures'

export type Register = ReturnsOf<typeof listRegisters>['items'][number]
export type Entry = ReturnsOf<typeof putEntry>

/** Casts the fields, which the contract types as plain data, to a form that can be evaluated. */
export const fieldsOf = ({ fields }: Register) => fields as unknown as Form<CompiledCondition>
