/** Persons: one record for each natural person, whether they have an account, belong to something, or were served at a counter. */
import type { Module } from '#platform'
import { tables } from './tables.ts'

export { countiesOf, keptIn, type Known, ownPerson, personAtCounter, personOf, sayIdentity } from './person.ts'

export const persons: Module = {
  name: 'persons',
  tables,
}
