/** Entry point `#rules/vectors`, for tests only. API and PDF tests use the same vectors as the rule tests. */
export * from './membership/standing.vectors.ts'
export { ageVectors, yearVectors } from './membership/statistics.vectors.ts'
export { monthlyVectors, payingOn, payingVectors, voluntaryVectors } from './membership/dues.vectors.ts'
export { admissionDays, admissionVotes } from './membership/admission.vectors.ts'
export * as election from './membership/election.vectors.ts'
export { letterVectors, receiptVectors } from './membership/transfer.vectors.ts'
/** @deprecated Use `earliestDecisionDay`. */
export { earliestDecisionDay as firstDayOf } from './membership/standing.vectors.ts'
