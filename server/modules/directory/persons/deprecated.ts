/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `addPersonCounty`. */
export { addPersonCounty as keptIn } from './person.ts'
/** @deprecated Use `ensureOwnPerson`. */
export { ensureOwnPerson as ownPerson } from './person.ts'
/** @deprecated Use `ensureVerifiedPerson`. */
export { ensureVerifiedPerson as personAtCounter } from './person.ts'
/** @deprecated Use `declareIdentityNumber`. */
export { declareIdentityNumber as sayIdentity } from './person.ts'
/** @deprecated Use `listOwnCaseCounties`. */
export { listOwnCaseCounties as countiesOf } from './person.ts'
/** @deprecated Use `PersonRecord`. */
export type { PersonRecord as Known } from './person.ts'
/** @deprecated Use `findAccountPerson`. */
export { findAccountPerson as personOf } from './person.ts'
