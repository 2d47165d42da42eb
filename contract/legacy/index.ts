/** The deprecated part of the API, for programs written against release 0.1.0 (docs/upgrade.md). */
import type { Operation } from '../operation.ts'
import { extendedOperations, extendedSchemas } from './fields.ts'
import * as passes from './passes.ts'
import * as promises from './promises.ts'
import * as rectifications from './rectifications.ts'
import * as reviews from './reviews.ts'

export const legacyContracts: object[] = [passes, promises, rectifications, reviews]

/** Returns the operation as it is served and published: with its deprecated inputs and response fields. */
export function withLegacyFields(operation: Operation): Operation {
  const returns = extendedSchemas.get(operation.returns)
  return returns ? { ...operation, returns } : (extendedOperations.find(({ id }) => id === operation.id) ?? operation)
}
