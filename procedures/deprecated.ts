/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `findViolation`. */
export { findViolation as amiss } from './engine/form.ts'
/** @deprecated Use `CompiledCondition`. */
export type { CompiledCondition as Carried } from './engine/compiledCondition.ts'
