/** A register and its entries as the pages here read them. */
import type { ReturnsOf } from '#contract/operation'
import type { listRegisters, putEntry } from '#contract/directory/registers'
import type { CompiledCondition, Form } from '#procedures'

export type Register = ReturnsOf<typeof listRegisters>['items'][number]
export type Entry = ReturnsOf<typeof putEntry>

/** The contract tells fields as plain data; here they are run. */
export const fieldsOf = ({ fields }: Register) => fields as unknown as Form<CompiledCondition>
