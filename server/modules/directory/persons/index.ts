/** Persons: records of natural persons, whether they have an account or were served at a counter. */
import type { Module } from '#platform'
import { tables } from './tables.ts'

export { countiesOf, keptIn, type Known, ownPerson, personAtCounter, personOf, sayIdentity } from './person.ts'

export const persons: Module = {
  name: 'persons',
  tables,
}
