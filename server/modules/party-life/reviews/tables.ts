import { amendedFields, grades, reviewStates } from '#contract/party-life/reviews'
import { type TableDefinition, nodeHandledBy, nodeHistory, personHistory, staysOnMerge, withMergeRules } from '#platform'
import { reviewedMemberReference } from './projections.ts'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'reviews.review',
    placement: 'distributed',
    by: 'county',
    values: { state: reviewStates },
    open: 'organisation data, scoped by path in queries; a member must see that the ratings are open',
    references: { organisation_id: nodeHandledBy('findReviewBlockers refuses the change while ratings are open') },
  },
  {
    table: 'reviews.person',
    placement: 'distributed',
    by: 'county',
    values: { grade: grades },
    sealed: [{ column: 'assessment_sealed' }, { column: 'opinion_sealed' }],
    references: {
      organisation_id: nodeHistory,
      member_id: staysOnMerge(reviewedMemberReference, 'a review keeps its list and its secret ballots'),
    },
  },
  {
    table: 'reviews.amendment',
    placement: 'distributed',
    by: 'county',
    values: { field: amendedFields },
    sealed: [{ column: 'sealed' }],
    references: {
      organisation_id: nodeHistory,
      member_id: staysOnMerge(personHistory, 'a review keeps its list and its secret ballots'),
      account_id: personHistory,
    },
  },
  {
    table: 'reviews.voter',
    placement: 'distributed',
    by: 'county',
    references: { organisation_id: nodeHistory, member_id: staysOnMerge(personHistory, 'a review keeps its list and its secret ballots') },
  },
  {
    table: 'reviews.talk',
    placement: 'distributed',
    by: 'county',
    references: {
      organisation_id: nodeHistory,
      member_id: withMergeRules(personHistory, { policy: 'follow' }),
      other_member_id: personHistory,
    },
  },
  {
    table: 'reviews.box',
    placement: 'distributed',
    by: 'county',
    open: 'no persons',
    sealed: [{ column: 'key_sealed' }],
    references: { organisation_id: nodeHistory },
  },
  { table: 'reviews.keeper', placement: 'local', open: 'no persons' },
  { table: 'reviews.oath', placement: 'distributed', by: 'county', open: 'no persons', references: { organisation_id: nodeHistory } },
]
