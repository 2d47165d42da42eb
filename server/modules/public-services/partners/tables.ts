import { deliveryFailures, deliveryStates, deliveryTypes, partnerKinds } from '#contract/public-services/partners'
import { type TableDefinition, nodeHandledBy, postHolder } from '#platform'

// `open` gives the reason why a table needs no row-level security.

const byCounty = { placement: 'distributed', by: 'county', open: 'ids and numbers only' } as const

export const tables: TableDefinition[] = [
  {
    table: 'partners.partner',
    placement: 'local',
    open: 'no persons',
    values: { kind: partnerKinds },
    sealed: [{ column: 'signing_sealed' }],
    references: { agency_id: nodeHandledBy('the key of a closed agency is refused'), keyed_by: postHolder },
  },
  { table: 'partners.order', ...byCounty },
  { table: 'partners.delivery', ...byCounty, values: { type: deliveryTypes, state: deliveryStates, failure: deliveryFailures } },
]
