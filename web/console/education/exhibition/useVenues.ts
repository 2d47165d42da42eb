import { listOpenEntries } from '#contract/directory/registers'
import { useOperation } from '../../../shared/query.ts'

/** Returns the id and name of each venue, the organisation's own first. Undefined while they load. */
export function useVenues(organisationId: string): [id: string, name: string][] | undefined {
  const params = { register: 'halls' }
  const own = useOperation(listOpenEntries, { params, query: { limit: 200, of: organisationId } }).data
  const all = useOperation(listOpenEntries, { params, query: { limit: 200 } }).data
  return own && all && [...new Map([...own.items, ...all.items].map(({ id, answers }) => [id, answers['name'] as string]))]
}
