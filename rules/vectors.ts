/** The door for tests: what was worked out by hand, so that server and paper are asked the same as the rules. */
export * from './membership/standing.vectors.ts'
export { ageVectors, yearVectors } from './membership/statistics.vectors.ts'
export { monthlyVectors, payingOn, payingVectors, voluntaryVectors } from './membership/dues.vectors.ts'
export { admissionDays, admissionVotes } from './membership/admission.vectors.ts'
export * as election from './membership/election.vectors.ts'
export { letterVectors, receiptVectors } from './membership/transfer.vectors.ts'
